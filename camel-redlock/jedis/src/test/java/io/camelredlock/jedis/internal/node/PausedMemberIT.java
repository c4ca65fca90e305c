// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import static io.camelredlock.jedis.fixture.Conversation.acquire;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.spi.Call;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.fixture.SingleNodeFixture;
import io.camelredlock.testkit.Direction;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodesExtension;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A reply that arrives while the member's own process is paused is not late. */
@Tag("servers")
@Tag("slow")
@Tag("scenario")
class PausedMemberIT extends SingleNodeFixture {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    /** Long enough that a busy machine makes no reply late. */
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(2);

    @Test
    void theNodeTakesTheNextAttemptAndDoesNotBlameTheNetwork() {
        FaultProxy proxy = newProxy();
        List<String> lines = new CopyOnWriteArrayList<>();
        try (JvmProcess member = JvmProcess.of(Member.class)
                .arguments(proxy.address())
                .onLine(lines::add)
                .onErrorLine(lines::add)
                .start()) {
            Engines.await().until(() -> lines.contains("connected"));
            proxy.delay(Direction.REPLIES, Duration.ofMillis(400));
            member.send("before");
            Engines.await()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> redis.get("redlock:before").isPresent());

            member.freeze();
            member.send("after");
            Engines.pass(NODE_TIMEOUT.plusSeconds(1));
            member.thaw();

            Engines.await().until(() -> lines.stream().anyMatch(line -> line.startsWith("after ")));
            assertThat(lines).contains("before GRANTED", "after GRANTED").noneMatch(line -> line.contains("network"));
            assertThat(proxy.connections()).isEqualTo(1);
        }
    }

    /** Acquires the lock that each line names, and prints the outcome. */
    static final class Member {

        public static void main(String[] arguments) {
            // Without addressLag=0, the proxy would also count the connection that checks where the address leads.
            Conversation conversation = Conversation.with(
                    Engines.options()
                            .nodes(arguments[0])
                            .addressLag(Duration.ZERO)
                            .build(),
                    RedlockOptions.builder().nodeTimeout(NODE_TIMEOUT).build());
            conversation.awaitOk();
            System.out.println("connected");
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                    .lines()
                    .forEach(name -> {
                        Call call = new Call(
                                acquire(name, MINE), answer -> System.out.println(name + " " + answer.outcome()));
                        conversation.node().submit(call).ifPresent(call::answer);
                    });
        }
    }
}
