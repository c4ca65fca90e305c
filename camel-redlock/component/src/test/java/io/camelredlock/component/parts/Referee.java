// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.parts;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.support.SynchronizationAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Does the work of one cell and counts its parts. As the route's first step, it also counts the deliveries.
 * Thread-safe.
 */
final class Referee implements Processor {

    static final int PARTS = 4;
    static final String ITEM = "0\n1\n2\n3";

    static final class BadInput extends Exception {}

    final Cell cell;
    private final Supplier<Redlock> engine;

    private final CompletableFuture<?> mayGoOn = new CompletableFuture<>();
    private final AtomicBoolean hasHeld = new AtomicBoolean();
    private final List<Integer> stored = new CopyOnWriteArrayList<>();
    private final List<Class<?>> setAside = new CopyOnWriteArrayList<>();
    private final AtomicInteger deliveries = new AtomicInteger();
    private final AtomicInteger endings = new AtomicInteger();
    private volatile @Nullable Lease firstLock;

    /** {@code engine} is what the application's Java code locks with. */
    Referee(Cell cell, Supplier<Redlock> engine) {
        this.engine = engine;
        this.cell = cell;
    }

    @Override
    public void process(Exchange exchange) {
        if (deliveries.incrementAndGet() == 1) {
            firstLock = exchange.getProperty(RedlockConstants.LEASE, Lease.class);
        }
        if (!cell.source().isFolder()) {
            exchange.getMessage().setBody(ITEM);
        }
        afterEnd(exchange, endings::incrementAndGet);
    }

    static void afterEnd(Exchange exchange, Runnable action) {
        exchange.getExchangeExtension().addOnCompletion(new SynchronizationAdapter() {
            @Override
            public void onDone(Exchange ended) {
                action.run();
            }

            @Override
            public int getOrder() {
                return LOWEST; // after the consumer has moved its file
            }
        });
    }

    static void noteEnd(Exchange item, Journal journal) {
        afterEnd(
                item,
                () -> journal.write(
                        item.isFailed()
                                ? "ended with " + item.getException().getClass().getSimpleName()
                                : "ended well"));
    }

    static void awaitLoss(Exchange part) {
        Lease lease = part.getProperty(RedlockConstants.LEASE, Lease.class);
        await().atMost(PATIENCE).until(() -> !lease.isValid());
    }

    void check(Exchange part) throws Exception {
        if (cell.hasBadPart() && numberOf(part) == 0) {
            throw new BadInput();
        }
        if (!cell.holdsLastStep() && numberOf(part) == 1) {
            holdOnce();
        }
    }

    void store(Exchange part) throws Exception {
        if (cell.holdsLastStep() && numberOf(part) == PARTS - 1) {
            holdOnce();
        }
        stored.add(numberOf(part));
    }

    void setAside(Exchange part) {
        setAside.add(part.getProperty(Exchange.EXCEPTION_CAUGHT).getClass());
    }

    private static int numberOf(Exchange part) {
        return Integer.parseInt(part.getMessage().getBody(String.class).strip());
    }

    private void holdOnce() throws Exception {
        if (hasHeld.getAndSet(true)) {
            return;
        }
        switch (cell.hold()) {
            case INTERRUPTIBLE -> mayGoOn.get();
            case WRAPS_INTERRUPT -> {
                try {
                    mayGoOn.get();
                } catch (InterruptedException interrupted) {
                    throw new SQLException("The pool gave no connection", interrupted);
                }
            }
            case DEAF, UNTIL_NEXT_TERM -> mayGoOn.join();
        }
        if (cell.source() == Cell.Source.FOLDER_WITH_JAVA_LOCK) {
            Redlock redlock = engine.get();
            redlock.acquire(redlock.request(cell.name()).timeout(Duration.ofSeconds(1)))
                    .ifPresent(Lease::close);
        }
    }

    boolean isHeld() {
        return hasHeld.get();
    }

    boolean hasLostLock() {
        return cell.source() == Cell.Source.FOLDER_WITH_JAVA_LOCK
                ? !engine.get().hasQuorum()
                : !Objects.requireNonNull(firstLock).isValid();
    }

    void letGo() {
        mayGoOn.complete(null);
    }

    boolean isIdle() {
        return endings.get() == deliveries.get();
    }

    /** Call this once the source counts the item as done. */
    void judge() {
        assertThat(stored).as("the stored parts").contains(cell.hasBadPart() ? 1 : 0, 1, 2, 3);
        if (!cell.maySetGoodPartAside()) {
            assertThat(setAside).as("the failures that count as bad input").allMatch(BadInput.class::equals);
        }
        assertThat(setAside.contains(BadInput.class))
                .as("the bad part is set aside")
                .isEqualTo(cell.hasBadPart());
        judgeRepeats();
    }

    /** One outage costs one more delivery. */
    private void judgeRepeats() {
        // The second branch of a fail-over repeats a part within one delivery.
        int most = cell.shape() == Shape.FAILOVER ? 3 : 2;
        assertThat(stored).as("the repeats of each part").allMatch(part -> Collections.frequency(stored, part) <= most);
        assertThat(deliveries).as("the deliveries").hasValueBetween(1, 2);
        if (cell.keepsFinishedItem()) {
            assertThat(deliveries).as("the deliveries of a finished item").hasValue(1);
        }
    }
}
