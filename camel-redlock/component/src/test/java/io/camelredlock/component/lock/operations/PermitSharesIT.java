// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.recipes.Permits;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two JVMs with eight busy callers each compete for five permits or for a lock, with default options. */
@Tag("slow")
@Tag("scenario")
class PermitSharesIT {

    private static final String TODAY = System.getProperty("java.class.path");
    private static final int HOLDS = 240;

    private final List<String> history = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @CsvSource({"1,permits,2", "1,permits,10", "3,permits,10", "1,lock,10"})
    void aFarMemberGetsAQuarter(int nodes, String kind, int furtherMillis) {
        assertThat(holdsOfSecond(nodes, kind, TODAY, Duration.ofMillis(furtherMillis)))
                .isBetween(HOLDS / 4, HOLDS * 3 / 4);
    }

    private int holdsOfSecond(int nodes, String kind, String firstClassPath, Duration further) {
        try (RedisNodes redis = RedisNodes.start(nodes);
                NodeLinks near = redis.links();
                NodeLinks far = redis.links();
                JvmProcess first = start("first", kind, firstClassPath, near);
                JvmProcess second = start("second", kind, TODAY, far)) {
            far.delay(further.dividedBy(2));
            await().atMost(PATIENCE).until(() -> Collections.frequency(history, "ready") == 2);
            first.send("go");
            second.send("go");
            await().atMost(PATIENCE.multipliedBy(2)).until(() -> history.size() >= 2 + HOLDS);
            List<String> holds = List.copyOf(history).subList(2, 2 + HOLDS);

            assertThat(holds).doesNotContain("timed out");
            return Collections.frequency(holds, "second");
        }
    }

    private JvmProcess start(String name, String kind, String classPath, NodeLinks links) {
        return JvmProcess.of(Member.class)
                .classPath(classPath)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
                .arguments(name, kind, links.addresses())
                .onLine(history::add)
                .start();
    }

    /** Prints its name for each hold. */
    public static final class Member {

        private Member() {}

        public static void main(String[] arguments) throws Exception {
            JedisOptions nodes =
                    JedisOptions.builder().nodes(arguments[2]).clusterId("test").build();
            Redlock redlock = JedisRedlock.connect(nodes, RedlockOptions.defaults());
            redlock.acquire(redlock.request(arguments[0])).orElseThrow().close();
            Permits permits = new Permits(redlock, 5);
            LeaseRequest request = redlock.request("partner").autoExtend(true);
            Callable<Optional<Lease>> acquire =
                    arguments[1].equals("lock") ? () -> redlock.acquire(request) : () -> permits.acquire(request);
            System.out.println("ready");
            if (System.in.read() >= 0) {
                Callable<Void> caller = () -> call(acquire, arguments[0]);
                Executors.newCachedThreadPool().invokeAll(Collections.nCopies(8, caller));
            }
        }

        private static Void call(Callable<Optional<Lease>> acquire, String name) throws Exception {
            while (true) {
                Optional<Lease> lease = acquire.call();
                System.out.println(lease.isPresent() ? name : "timed out");
                Thread.sleep(ThreadLocalRandom.current().nextInt(50, 100)); // the work
                lease.ifPresent(Lease::close);
            }
        }
    }
}
