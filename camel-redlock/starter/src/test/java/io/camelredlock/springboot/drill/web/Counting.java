// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.drill.web;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.Resource;
import io.camelredlock.springboot.WithLock;
import io.camelredlock.testkit.BeanDrill;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.TypeExcludeFilter;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.FilterType;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.util.StreamUtils;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * A web application with a locked bean behind an interface. It scans its package as {@code @SpringBootApplication}
 * does.
 */
@EnableAutoConfiguration
@EnableTransactionManagement // Without class proxies, Spring Boot would otherwise make no proxies at all.
@ComponentScan(excludeFilters = @ComponentScan.Filter(type = FilterType.CUSTOM, classes = TypeExcludeFilter.class))
@Import(Counting.LockedCounter.class)
public final class Counting {

    /** Drills the counter behind a JDK proxy, without calls and without a check. */
    public static BeanDrill drill() {
        return new BeanDrill(Counting.class, LockedCounter.class, "count")
                .property("server.address", "127.0.0.1")
                .property("spring.aop.proxy-target-class", "false");
    }

    /** Returns a member's answer. */
    public static String request(int port, String path) throws Exception {
        try (var answer = URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
            return StreamUtils.copyToString(answer, StandardCharsets.UTF_8);
        }
    }

    /** The mistake of an application that cleans up its locks when it stops. */
    @Bean
    @ConditionalOnProperty("frees-at-stop")
    ApplicationListener<ContextClosedEvent> freeAtStop(Redlock redlock, @Value("${frees-at-stop}") String lock) {
        return new ApplicationListener<>() {
            @Override
            public void onApplicationEvent(ContextClosedEvent event) {
                redlock.forceRelease(Resource.lock(lock));
            }
        };
    }

    /** Closes a circle of beans with the counter. */
    @Bean
    @ConditionalOnProperty("spring.main.allow-circular-references")
    Partner partner(Counter counter) {
        return new Partner(counter);
    }

    record Partner(Counter counter) {}

    /** Counts. */
    public interface Counter {

        /** Returns the kind of the calling thread. */
        String count(String name);

        /** Passes no proxy on its way to {@link #count}. */
        String countFromWithin(String name);
    }

    static class LockedCounter implements Counter {

        @Autowired(required = false)
        void meet(Partner partner) {}

        @Override
        @WithLock("counter #{#name}")
        public String count(String name) {
            return Thread.currentThread().isVirtual() ? "virtual" : "platform";
        }

        @Override
        public String countFromWithin(String name) {
            return count(name);
        }
    }

    @RestController
    static final class Controller {

        private final Counter counter;

        Controller(Counter counter) {
            this.counter = counter;
        }

        @GetMapping("/count")
        String count(@RequestParam("name") String name) {
            return counter.count(name) + (AopUtils.isJdkDynamicProxy(counter) ? " thread, JDK proxy" : " thread");
        }

        @GetMapping("/within")
        String countFromWithin() {
            return counter.countFromWithin("a");
        }
    }
}
