// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.springboot.WithLock;
import io.camelredlock.springboot.drill.web.Counting;
import io.camelredlock.testkit.BeanDrill;
import io.camelredlock.testkit.FreePorts;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** A drill that would prove nothing fails with its cause, and no drill leaves a process behind. */
@Tag("slow")
@Tag("scenario")
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class BeanDrillSetUpIT {

    private static final String LOGS = "The members' logs are in ";

    @EnableAutoConfiguration
    @Import(Stock.class)
    static final class OwnEngine {

        @Bean
        Redlock engine(@Value("${own.redis}") String nodes) {
            return JedisRedlock.connect(
                    JedisOptions.builder().nodes(nodes).clusterId("own").build(),
                    RedlockOptions.builder().build());
        }
    }

    static class Stock {

        @WithLock("stock")
        public void take() {}
    }

    private static BeanDrill ownEngine(Class<?> bean, String method) {
        return new BeanDrill(OwnEngine.class, bean, method)
                .property("spring.main.web-application-type", "none")
                .check(() -> true);
    }

    @Test
    void aMemberThatDoesNotStartFailsWithItsCauseAndItsLog() {
        assertThatThrownBy(ownEngine(Stock.class, "take")::run)
                .hasMessageContainingAll("Member 1 did not start", "Could not resolve placeholder 'own.redis'")
                .satisfies(failure -> assertThat(firstLog(failure)).contains("Application run failed"));
    }

    private static String firstLog(Throwable failure) throws IOException {
        String text = String.valueOf(failure.getMessage());
        return Files.readString(Path.of(text.substring(text.indexOf(LOGS) + LOGS.length()), "member-1.log"));
    }

    @Test
    void aMemberWithAnotherRedisFails() {
        try (RedisNodes other = RedisNodes.start(1)) {
            assertThatThrownBy(ownEngine(Stock.class, "take").property("own.redis", other.addresses())::run)
                    .hasMessageContainingAll(
                            "The member uses another Redis, [" + other.addresses() + "]",
                            "give it the value ${camel.cluster.redlock.nodes}",
                            LOGS);
        }
    }

    /** The member gets this far only because the advice on another Redis works. */
    @Test
    void anApplicationWithoutTheBeanFails() {
        BeanDrill drill = ownEngine(Bank.Wallet.class, "book").property("own.redis", "${camel.cluster.redlock.nodes}");

        assertThatThrownBy(drill::run)
                .hasMessageContaining(
                        "has started no Spring application with a bean of " + Bank.Wallet.class.getName());
    }

    /** The members have settings for production, which the drill must fit to its Redis and to one machine. */
    @Test
    void aMethodThatIsCalledOnlyFromItsOwnClassFailsAndTheMembersAreGone() {
        Set<Integer> answeringPorts = ConcurrentHashMap.newKeySet();
        BeanDrill drill = Counting.drill()
                .property("camel.cluster.redlock.password", "of production")
                .property("camel.cluster.redlock.key-prefix", "shop:")
                .property("management.server.address", "127.0.0.1")
                .property("management.server.port", Integer.toString(FreePorts.next()))
                .calls((item, port) -> {
                    Counting.request(port, "/within");
                    answeringPorts.add(port);
                })
                .check(() -> true)
                .patience(Duration.ofSeconds(20));

        assertThatThrownBy(drill::run)
                .hasMessageContainingAll("Before any event: The method was never called through its proxy", LOGS);
        assertThat(answeringPorts)
                .hasSize(2)
                .allSatisfy(port -> assertThatThrownBy(() -> Counting.request(port, "/within"))
                        .isInstanceOf(IOException.class));
    }

    @Test
    void nothingOutlivesAKilledTest(@TempDir Path temporary) {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (JvmProcess test = JvmProcess.of(EndlessDrill.class)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + temporary)
                .onLine(lines::add)
                .start()) {
            await().atMost(Duration.ofMinutes(6)).until(() -> lines.contains("calling") || !test.isAlive());
            List<ProcessHandle> started =
                    ProcessHandle.of(test.pid()).orElseThrow().children().toList();
            assertThat(started)
                    .map(process -> process.info().command().orElse(""))
                    .anyMatch(program -> program.contains("redis"))
                    .filteredOn(program -> program.endsWith("java"))
                    .hasSize(2);

            test.kill();

            // A process that has died but has not been reaped has no program.
            await().until(() -> started.stream()
                    .noneMatch(process -> process.info().command().isPresent()));
        }
    }

    static final class EndlessDrill {

        private EndlessDrill() {}

        public static void main(String[] arguments) throws InterruptedException {
            ownEngine(Stock.class, "take")
                    .property("own.redis", "${camel.cluster.redlock.nodes}")
                    .calls((item, port) -> {
                        System.out.println("calling");
                        new CountDownLatch(1).await();
                    })
                    .run();
        }
    }
}
