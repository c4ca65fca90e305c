// SPDX-License-Identifier: Apache-2.0
package org.example;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.testkit.RedisNode;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.context.annotation.Bean;

/** A library with a cluster service of its own. By its package, it comes after the starter and after Camel. */
@AutoConfiguration(before = DataRedisAutoConfiguration.class)
public class ServiceLibrary {

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    RedlockClusterService libraryService(RedisNode node) {
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(node.host() + ":" + node.port());
        service.setKeyPrefix("redlock-library:");
        return service;
    }
}
