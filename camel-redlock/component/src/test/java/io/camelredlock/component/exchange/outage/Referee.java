// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.Internals;
import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.KafkaBroker;
import io.camelredlock.component.internal.cluster.leader.NamespaceElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.camel.Exchange;
import org.apache.camel.support.SynchronizationAdapter;

/** Does the work of one cell on all members, and judges it. Thread-safe. */
final class Referee {

    /** The items from 1 up to this one are the backlog that the event meets. Item 0 shows that the route works. */
    static final int FIRST_LATE = 25;

    /** The items from {@link #FIRST_LATE} up to this one arrive during the outage. This one is bad input. */
    static final int BAD = 30;

    /** A cell has two locks, two permits, or one thread on each of two members. */
    private static final int IN_FLIGHT = 2;

    private static final String OUTLIVED = "outlivedItsLease";

    static final class BadInput extends Exception {
        private static final long serialVersionUID = 1L;
    }

    private final Cell cell;
    private final CompletableFuture<?> leasesEnded;
    private final Map<Integer, Integer> runs = new ConcurrentSkipListMap<>();
    private final Set<Integer> leased = new ConcurrentSkipListSet<>();
    private final Set<Long> terms = new ConcurrentSkipListSet<>();
    private final Set<Integer> aside = new ConcurrentSkipListSet<>();
    private final Set<Integer> withoutLease = new ConcurrentSkipListSet<>();
    private final Map<Integer, String> failures = new ConcurrentHashMap<>();
    private final AtomicBoolean working = new AtomicBoolean();
    private final CompletableFuture<?> backlogBegins = new CompletableFuture<>();
    private volatile boolean hit;

    Referee(Cell cell, CompletableFuture<?> leasesEnded) {
        this.cell = cell;
        this.leasesEnded = leasesEnded;
    }

    /** A slow step ignores interrupts, as a call on a socket does. A short one fails with them. */
    void firstStep(Exchange exchange) throws Exception {
        int item = Sources.itemOf(exchange);
        BooleanSupplier holds = leaseOf(exchange);
        leased.add(item);
        if (item == BAD) {
            throw new BadInput();
        }
        if (item > 0 && !working.getAndSet(true) && cell.isSlow()) {
            while (holds.getAsBoolean() && !leasesEnded.isDone()) {
                new CompletableFuture<>()
                        .completeOnTimeout("", 100, TimeUnit.MILLISECONDS)
                        .join();
            }
            hit = !holds.getAsBoolean();
        } else if (item > 0 && !leasesEnded.isDone()) {
            Thread.sleep(600);
        }
        exchange.setProperty(OUTLIVED, !holds.getAsBoolean());
    }

    void lastStep(Exchange exchange) {
        if (exchange.getProperty(OUTLIVED, boolean.class)) {
            withoutLease.add(Sources.itemOf(exchange));
        }
        runs.merge(Sources.itemOf(exchange), 1, Integer::sum);
    }

    /** On a busy machine, a cell that began earlier would have finished its backlog before the event. */
    void beginBacklog() {
        backlogBegins.complete(null);
    }

    /** Notes why the exchange fails, to explain a missing item. */
    void follow(Exchange exchange) {
        int item = Sources.itemOf(exchange);
        if (item > 0) {
            CompletableFuture.anyOf(backlogBegins, leasesEnded).join();
        }
        exchange.getExchangeExtension().addOnCompletion(new SynchronizationAdapter() {
            @Override
            public void onDone(Exchange ended) {
                Object cause = ended.isFailed() ? ended.getException() : ended.getProperty(Exchange.EXCEPTION_CAUGHT);
                if (cause instanceof LeaseLostException) {
                    leased.add(item); // the lease may end before the first step
                }
                if (cause != null) {
                    failures.put(item, (leasesEnded.isDone() ? "after" : "before") + " the leases ended: " + cause);
                }
            }
        });
    }

    void setAside(Exchange exchange) {
        aside.add(Sources.itemOf(exchange));
    }

    private BooleanSupplier leaseOf(Exchange exchange) {
        if (!cell.isLed()) {
            return exchange.getProperty(RedlockConstants.LEASE, Lease.class)::isValid;
        }
        NamespaceElection election = Internals.viewsOf(exchange.getContext().hasService(RedlockClusterService.class))
                .peek(cell.name())
                .orElseThrow();
        OptionalLong term = election.fencingToken();
        term.ifPresent(terms::add);
        return () -> term.isPresent() && term.equals(election.fencingToken());
    }

    boolean isReady() {
        return runs.containsKey(0);
    }

    boolean isWorking() {
        return working.get();
    }

    boolean hasMetEvent() {
        return hit || !cell.isSlow();
    }

    boolean isFinished() {
        return missing().isEmpty() && aside.contains(BAD) == cell.inlet().getsBadInput();
    }

    /**
     * A source that forgets may lose only the items in flight: those that had a lease, or that a
     * leader's consumer had just taken. The leadership policy refuses the latter before any step sees them.
     */
    private List<Integer> missing() {
        List<Integer> missing = new ArrayList<>(unprocessed());
        missing.removeAll(missing.stream()
                .filter(item -> cell.forgets() && item < FIRST_LATE && (cell.isLed() || leased.contains(item)))
                .limit(cell.losesQueue() ? FIRST_LATE : IN_FLIGHT)
                .toList());
        return missing;
    }

    /** With auto-commit, all records of Kafka's last poll are in flight. A busy machine may end a further term. */
    private void judgeRepeats() {
        int faults = Math.max(1, terms.size() - 1);
        boolean repeatsPoll = cell.isLed() && (cell.inlet() == Inlet.KAFKA || cell.inlet() == Inlet.KAFKA_BREAKING);
        assertThat(runs.entrySet())
                .filteredOn(item -> item.getValue() > cell.readers())
                .as("%s: items that ran again, with their runs", cell.name())
                .allMatch(item -> item.getValue() <= cell.readers() * (1 + faults))
                .hasSizeLessThanOrEqualTo(faults * (repeatsPoll ? FIRST_LATE : IN_FLIGHT));
    }

    private List<Integer> unprocessed() {
        return IntStream.range(0, BAD)
                .filter(item -> cell.gets(item) && !runs.containsKey(item))
                .boxed()
                .toList();
    }

    void judge(List<String> warnings) {
        assertThat(missing())
                .map(item -> item + " " + failures.getOrDefault(item, "never failed"))
                .as("%s: good items that were never processed", cell.name())
                .isEmpty();
        judgeRepeats();
        if (cell.forgets()) {
            assertThat(warnings).as(cell.name()).isNotEmpty().allMatch(line -> line.contains(cell.inlet().advice));
        } else {
            // No event of the matrix pauses a consumer, so this warning excuses nothing.
            boolean mayPause = cell.inlet() == Inlet.KAFKA_BREAKING && cell.feature() != Cell.Feature.MASTER;
            assertThat(warnings)
                    .as(cell.name())
                    .allMatch(line -> mayPause && line.contains(KafkaBroker.COMMITS_ITSELF));
            assertThat(aside)
                    .as("%s: items set aside", cell.name())
                    .isEqualTo(cell.inlet().getsBadInput() ? Set.of(BAD) : Set.of());
        }
        // A former leader finishes an item that its source would not deliver again.
        if (!(cell.isLed() && cell.forgets())) {
            assertThat(withoutLease)
                    .as("%s: steps that began without a lease", cell.name())
                    .isEmpty();
        }
    }
}
