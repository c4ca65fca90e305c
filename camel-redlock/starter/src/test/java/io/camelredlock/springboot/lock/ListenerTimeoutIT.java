// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.springboot.WithLock;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;

/**
 * A short timeout is warned of in a message listener, and nowhere else. The messages come through a Redis of their own.
 */
@Tag("slow")
@Tag("camel-contract")
@Isolated
@ExtendWith(OutputCaptureExtension.class)
final class ListenerTimeoutIT {

    private static final String WARNING = "runs in a message listener";

    static class Coupons {
        @WithLock(value = "coupon", timeout = "5s")
        void brief() {}

        @WithLock("coupon")
        void patient() {}
    }

    @Test
    void theFirstCallWarnsIfARestartOutlastsItsTimeout(CapturedOutput log) throws Exception {
        try (RedisNodes nodes = RedisNodes.start(1);
                Shop shop = new Shop(nodes, List.of(Coupons.class))) {
            Coupons coupons = shop.spring.getBean(Coupons.class);
            coupons.brief();
            inListener(coupons::patient);
            assertThat(log).doesNotContain(WARNING);

            inListener(() -> {
                coupons.brief();
                coupons.brief();
            });
            assertThat(log).containsOnlyOnce(WARNING).contains("Coupons.brief", "timeout of 5s", "about 21 s");
        }
    }

    @Test
    void withThreeNodesOnlyTheFirstRefusalWarns(CapturedOutput log) throws Exception {
        try (RedisNodes nodes = RedisNodes.start(3);
                Shop shop = new Shop(nodes, List.of(Coupons.class))) {
            Coupons coupons = shop.spring.getBean(Coupons.class);
            inListener(coupons::brief);
            nodes.forEach(RedisNode::flush);
            BoxOffice.until(() -> shop.redlock.takeoverDelay().isPresent());
            Runnable refused = () -> assertThatThrownBy(coupons::brief).isInstanceOf(TakeoverPendingException.class);
            refused.run();
            assertThat(log).doesNotContain(WARNING);

            inListener(() -> {
                refused.run();
                refused.run();
            });
            assertThat(log).containsOnlyOnce(WARNING).contains("Coupons.brief", "present takeover wait");
        }
    }

    private static void inListener(Runnable work) throws Exception {
        RedisNodes broker = RedisNodes.start(1);
        LettuceConnectionFactory connections =
                new LettuceConnectionFactory(broker.get(0).host(), broker.get(0).port());
        RedisMessageListenerContainer container = new RedisMessageListenerContainer();
        CompletableFuture<CompletableFuture<?>> outcome = new CompletableFuture<>();
        try (broker;
                AutoCloseable second = connections::destroy;
                AutoCloseable first = container::destroy) {
            connections.afterPropertiesSet();
            container.setConnectionFactory(connections);
            container.addMessageListener(
                    (message, pattern) -> outcome.complete(CompletableFuture.runAsync(work, Runnable::run)),
                    new ChannelTopic("coupons"));
            container.afterPropertiesSet();
            container.start();
            BoxOffice.until(() -> broker.get(0).ask(jedis -> jedis.publish("coupons", "one")) > 0);
            outcome.get().get();
        }
    }
}
