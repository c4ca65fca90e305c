// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.hold;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.VirtualTime;
import io.camelredlock.core.spi.Environment;
import io.camelredlock.core.spi.Verb;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.Test;

/** A lock that belongs to a thread, and the end of that thread. */
class DeadOwnerTest {

    private static final Duration TTL = Duration.ofSeconds(3);

    private final VirtualTime time = new VirtualTime();
    private final PromptNode node = new PromptNode();
    private final Redlock redlock = new Redlock(
            List.of(node),
            RedlockOptions.builder().ttl(TTL).takeover(Takeover.CLASSIC).build(),
            new Environment(time, time, Runnable::run, new Random(1), () -> {}));

    private long extensions() {
        return node.executed.stream().filter(Verb.EXTEND::equals).count();
    }

    @Test
    void theLockOfADeadThreadExpires() throws InterruptedException {
        Thread owner = new Thread(() -> redlock.lock("orders").lock(), "import-7");
        owner.start();
        owner.join();
        assertThat(redlock.leases()).isEqualTo(1);

        String log = logOf(() -> time.pass(TTL.multipliedBy(2)));

        assertThat(redlock.leases()).isZero();
        assertThat(log).contains("import-7", "orders", "without unlocking");
        long before = extensions();
        time.pass(TTL.multipliedBy(5));
        assertThat(extensions()).as("extended no longer").isEqualTo(before);
        assertThat(node.executed).as("its work may be half done").doesNotContain(Verb.RELEASE);
    }

    @Test
    void aThreadThatLivesKeepsTheLockAsLongAsItWants() throws InterruptedException {
        CountDownLatch locked = new CountDownLatch(1);
        CountDownLatch done = new CountDownLatch(1);
        Thread owner = new Thread(() -> {
            Lock lock = redlock.lock("orders");
            lock.lock();
            try {
                locked.countDown();
                done.await();
            } catch (InterruptedException end) {
                Thread.currentThread().interrupt();
            } finally {
                lock.unlock();
            }
        });
        owner.start();
        locked.await();

        time.pass(TTL.multipliedBy(20));
        assertThat(redlock.leases()).isEqualTo(1);
        done.countDown();
        owner.join();
        time.pass(TTL);

        assertThat(redlock.leases()).isZero();
        assertThat(node.executed).contains(Verb.RELEASE);
        assertThat(time.timers())
                .as("no timer checks threads that hold nothing")
                .isZero();
    }

    private static String logOf(Runnable action) {
        PrintStream before = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try {
            action.run();
        } finally {
            System.setErr(before);
        }
        return log.toString(StandardCharsets.UTF_8);
    }
}
