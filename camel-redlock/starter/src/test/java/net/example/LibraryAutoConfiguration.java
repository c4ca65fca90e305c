// SPDX-License-Identifier: Apache-2.0
package net.example;

import org.apache.camel.CamelContext;
import org.apache.camel.ProducerTemplate;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.serializer.RedisSerializer;

/** A library that declares no order. By its package, it comes after the starter, and before Camel and Spring Boot. */
@AutoConfiguration
public class LibraryAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean(name = "redisTemplate")
    RedisTemplate<Object, Object> redisTemplate(RedisConnectionFactory connections) {
        RedisTemplate<Object, Object> template = new RedisTemplate<>();
        template.setConnectionFactory(connections);
        template.setDefaultSerializer(RedisSerializer.string());
        return template;
    }

    @Bean
    @ConditionalOnMissingBean
    ProducerTemplate libraryProducer(CamelContext camel) {
        return camel.createProducerTemplate();
    }
}
