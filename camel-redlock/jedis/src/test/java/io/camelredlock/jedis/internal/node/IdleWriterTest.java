// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Ticker;
import io.camelredlock.jedis.internal.connection.Sleeper;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The test is the connection and the clock; callers arrive while the connection sleeps. */
class IdleWriterTest implements Sleeper, Ticker {

    private final List<String> events = new ArrayList<>();
    private IdleWriter writer = new IdleWriter(this, this, () -> events.add("write"));
    private int callers = 1;
    private long pauseNanos;
    private long now;

    @Test
    void onlyTheFirstCallerWrites() {
        callers = 2;
        writer.sleep(10);
        assertThat(events).containsExactly("write", "wake");
    }

    @Test
    void nobodyWritesWhileTheThreadIsAwake() {
        callers = 0;
        writer.callQueued();
        writer.sleep(10);
        writer.callQueued();
        assertThat(events).containsExactly("wake", "wake");
    }

    @Test
    void nobodyWritesAfterAPauseOfTheProcess() {
        pauseNanos = 11;
        writer.sleep(10);
        assertThat(events).containsExactly("wake");
    }

    @Test
    void aFailedWriteIsThrownOnTheThreadOfTheNode() {
        writer = new IdleWriter(this, this, () -> {
            throw new IllegalStateException("broken pipe");
        });
        assertThatThrownBy(() -> writer.sleep(10)).hasMessage("broken pipe");
        assertThat(events).containsExactly("wake");
    }

    @Override
    public void sleep(long nanos) {
        now += pauseNanos;
        for (int i = 0; i < callers; i++) {
            CompletableFuture.runAsync(writer::callQueued).join();
        }
    }

    @Override
    public void wake() {
        events.add("wake");
    }

    @Override
    public long nanos() {
        return now;
    }

    @Override
    public long wallMillis() {
        return 0;
    }
}
