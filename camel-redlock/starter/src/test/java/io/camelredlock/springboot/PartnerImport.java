// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Objects;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.jms.JmsComponent;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * A member that calls a partner for each file, each message and each tick. The partner is a file that all members
 * append to.
 */
@EnableAutoConfiguration
@EnableScheduling
class PartnerImport {

    static final String PORT = "listens on ";

    private static final long CALL_MILLIS = 300;

    public static void main(String[] arguments) {
        SpringApplication.run(PartnerImport.class, arguments);
    }

    @EventListener
    void announce(ApplicationReadyEvent ready) {
        System.out.println(PORT + new ActuatorClient(ready.getApplicationContext()).port());
    }

    @Bean
    JmsComponent jms(@Value("${broker}") String broker) {
        return JmsComponent.jmsComponentTransacted(new ActiveMQJMSConnectionFactory(broker));
    }

    @Bean
    RouteBuilder routes() {
        return new RouteBuilder() {
            @Override
            public void configure() {
                from("master:folder:file:{{sys:work}}/inbox")
                        .process(exchange -> callPartner(
                                "folder",
                                Objects.requireNonNull(exchange.getMessage().getHeader(Exchange.FILE_NAME))));
                from("master:queue:jms:orders")
                        .process(exchange -> callPartner(
                                "queue",
                                Objects.requireNonNull(exchange.getMessage().getBody())));
            }
        };
    }

    @Bean
    Report report() {
        return new Report();
    }

    static class Report {

        @Scheduled(cron = "* * * * * *")
        @OncePerTick(value = "job", catchUp = "1h")
        public void send() throws IOException, InterruptedException {
            callPartner("job", Instant.now());
        }
    }

    private static void callPartner(String name, Object item) throws IOException, InterruptedException {
        Path calls = Path.of(System.getProperty("work"), name);
        Files.writeString(calls, "begin " + item + "\n", StandardOpenOption.APPEND);
        Thread.sleep(CALL_MILLIS);
        Files.writeString(calls, "end " + item + "\n", StandardOpenOption.APPEND);
    }
}
