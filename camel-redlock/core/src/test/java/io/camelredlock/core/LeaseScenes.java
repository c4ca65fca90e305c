// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.core.integration.ThreadLocks.TickEntry;
import io.camelredlock.core.integration.TickPatience;
import io.camelredlock.core.internal.concurrent.InlineSerialExecutor;
import io.camelredlock.core.internal.lease.HeldLease;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.interleaving.Interleavings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/** The races of {@link InterleavingTest}. Each returns the assertions that must hold in every order. */
final class LeaseScenes {

    private LeaseScenes() {}

    static Runnable increments(Interleavings threads) {
        int[] count = new int[1];
        threads.begin();
        threads.give("one", () -> increment(count));
        threads.give("other", () -> increment(count));
        return () -> assertThat(count[0]).as("increments").isEqualTo(2);
    }

    static Runnable serial(Interleavings threads) {
        InlineSerialExecutor serial = new InlineSerialExecutor();
        int[] count = new int[1];
        threads.begin();
        for (String thread : List.of("one", "two", "three")) {
            threads.give(thread, () -> serial.run(() -> increment(count)));
            threads.give(thread, () -> serial.run(() -> serial.run(() -> increment(count))));
        }
        return () -> assertThat(count[0]).isEqualTo(6);
    }

    /** Loses an update if two threads overlap. */
    private static void increment(int[] count) {
        int old = count[0];
        Interleavings.step();
        count[0] = old + 1;
    }

    static Runnable twoReleases(Interleavings threads) {
        SteppedEngine engine = new SteppedEngine(threads);
        HeldLease lease = engine.hold();
        List<CompletableFuture<Release>> results = new ArrayList<>();
        threads.begin();
        threads.give("one", () -> results.add(release(lease)));
        threads.give("other", () -> results.add(release(lease)));
        return () -> {
            assertThat(results)
                    .extracting(CompletableFuture::join)
                    .contains(Release.RELEASED)
                    .isSubsetOf(Release.RELEASED, Release.ALREADY_RELEASED);
            assertThat(engine.executed()).containsExactly(Verb.ACQUIRE, Verb.RELEASE);
        };
    }

    static Runnable refusalAndTick(Interleavings threads) {
        SteppedEngine engine = new SteppedEngine(threads);
        Redlock redlock = engine.redlock();
        Lease held = engine.hold();
        List<Boolean> seen = new ArrayList<>();
        List<CompletableFuture<?>> calls = new ArrayList<>();
        LeaseRequest request = redlock.request("orders").timeout(Duration.ZERO);
        threads.begin();
        threads.give("job", () -> {
            TickEntry tick = enterTick(redlock, held);
            calls.add(redlock.acquireAsync(request).thenRun(() -> seen.add(tick.hasFailedCall())));
        });
        return () -> {
            calls.forEach(CompletableFuture::resultNow);
            assertThat(seen).containsExactly(true);
        };
    }

    static Runnable givingUpAndTick(Interleavings threads) {
        SteppedEngine engine = new SteppedEngine(threads);
        Redlock redlock = engine.redlock();
        Lease held = engine.hold();
        List<CompletableFuture<Boolean>> seen = new ArrayList<>();
        LeaseRequest request = redlock.request("orders").timeout(SteppedEngine.TTL);
        threads.begin();
        threads.give("job", () -> {
            TickEntry tick = enterTick(redlock, held);
            CompletableFuture<?> call = redlock.acquireAsync(request);
            seen.add(call.handle((_, _) -> tick.hasFailedCall()));
            call.completeExceptionally(new TimeoutException()); // as orTimeout does
        });
        return () -> assertThat(seen).map(CompletableFuture::resultNow).containsExactly(true);
    }

    static Runnable expiryAndTick(Interleavings threads) {
        SteppedEngine engine = new SteppedEngine(threads);
        Lease lease = engine.hold();
        List<Boolean> seen = new ArrayList<>();
        TickEntry tick = enterTick(engine.redlock(), lease);
        try (tick) {
            engine.redlock().threadLocks().noteCall(CompletableFuture.completedFuture(Optional.of(lease)));
        }
        threads.begin();
        engine.pass(SteppedEngine.TTL);
        threads.give("job", () -> {
            assertThat(lease.isValid()).isFalse();
            seen.add(tick.hasFailedCall());
        });
        return () -> assertThat(seen).containsExactly(true);
    }

    private static TickEntry enterTick(Redlock redlock, Lease lease) {
        return redlock.threadLocks().enterTick(lease, new TickPatience("job", () -> Duration.ZERO, () -> true, false));
    }

    static Runnable extensionAndRelease(Interleavings threads) {
        SteppedEngine engine = new SteppedEngine(threads);
        HeldLease lease = engine.hold();
        List<CompletableFuture<?>> results = new ArrayList<>();
        threads.begin();
        threads.give(
                "extends",
                () -> results.add(lease.extendAsync(SteppedEngine.TTL).toCompletableFuture()));
        threads.give("releases", () -> results.add(release(lease)));
        threads.give("time", () -> engine.pass(Duration.ofSeconds(1)));
        return () -> {
            assertThat(results).hasSize(2).allMatch(CompletableFuture::isDone);
            assertThat(engine.isTaken()).isFalse();
            assertThat(engine.executed()).endsWith(Verb.RELEASE).containsOnlyOnce(Verb.RELEASE);
            assertThat(lease.loss()).map(Loss::reason).contains(Loss.Reason.RELEASED);
        };
    }

    static Runnable expiryAndExtension(Interleavings threads) {
        SteppedEngine engine = new SteppedEngine(threads);
        HeldLease lease = engine.hold();
        List<Loss> results = new ArrayList<>();
        threads.begin();
        threads.give("time", () -> engine.pass(SteppedEngine.TTL));
        threads.give("extends", () -> lease.extendAsync(SteppedEngine.TTL));
        threads.give("listens", () -> lease.addListener((lost, loss) -> results.add(loss)));
        threads.give("reader", () -> read(lease));
        return () -> {
            Optional<Loss> loss = lease.loss();
            assertThat(lease.isValid()).isNotEqualTo(loss.isPresent());
            assertThat(results).isEqualTo(loss.stream().toList());
        };
    }

    private static void read(HeldLease lease) {
        Optional<Loss> seen = lease.loss();
        if (seen.isPresent()) {
            assertThat(lease.isValid()).as("valid though it ended").isFalse();
            assertThat(lease.remaining()).isZero();
            assertThat(lease.loss()).as("why it ended").isEqualTo(seen);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The scene checks the state that the release leaves.
    static Runnable expiryAndRelease(Interleavings threads) {
        SteppedEngine engine = new SteppedEngine(threads);
        HeldLease lease = engine.hold();
        List<Loss> results = new ArrayList<>();
        lease.addListener((lost, loss) -> results.add(loss));
        threads.begin();
        threads.give("time", () -> {
            engine.pass(SteppedEngine.TTL);
            read(lease);
        });
        threads.give("releases", () -> release(lease));
        return () -> {
            Loss loss = lease.loss().orElseThrow();
            assertThat(results).isEqualTo(LeaseWatch.isVoluntary(loss) ? List.of() : List.of(loss));
            assertThat(engine.isTaken()).isFalse();
        };
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The scene checks the state that the release leaves.
    static Runnable handoverAndRelease(Interleavings threads) {
        SteppedEngine engine = new SteppedEngine(threads);
        HeldLease lease = engine.hold();
        List<CompletableFuture<String>> handover = new ArrayList<>();
        threads.begin();
        threads.give(
                "gives",
                () -> handover.add(lease.handoverAsync(SteppedEngine.TTL).toCompletableFuture()));
        threads.give("releases", () -> release(lease));
        return () -> {
            boolean given = !handover.get(0).isCompletedExceptionally();
            assertThat(engine.isTaken()).as("handed over: %s, %s", given, lease).isEqualTo(given);
        };
    }

    static Runnable twoAcquire(Interleavings threads) {
        SteppedEngine engine = new SteppedEngine(threads);
        Redlock redlock = engine.redlock();
        List<CompletableFuture<Optional<Lease>>> both = new ArrayList<>();
        threads.begin();
        for (String thread : List.of("one", "other")) {
            threads.give(
                    thread,
                    () -> both.add(
                            redlock.acquireAsync(redlock.request("orders").timeout(Duration.ZERO))));
        }
        return () -> {
            List<Lease> leases = both.stream()
                    .map(LeaseScenes::result)
                    .flatMap(Optional::stream)
                    .toList();
            assertThat(leases).hasSize(1).allMatch(Lease::isValid);
            assertThat(leases.get(0).release()).isEqualTo(Release.RELEASED);
            assertThat(engine.isTaken()).isFalse();
        };
    }

    static Runnable cancelledAcquire(Interleavings threads) {
        SteppedEngine engine = new SteppedEngine(threads);
        Redlock redlock = engine.redlock();
        List<CompletableFuture<Optional<Lease>>> acquired = new ArrayList<>();
        threads.begin();
        threads.give("acquires", () -> acquired.add(redlock.acquireAsync(redlock.request("orders"))));
        threads.give("cancels", () -> acquired.forEach(future -> future.cancel(true)));
        return () -> {
            boolean cancelled = acquired.get(0).isCancelled();
            assertThat(engine.isTaken()).as("taken, cancelled: %s", cancelled).isEqualTo(!cancelled);
        };
    }

    static Runnable queue(Interleavings threads) {
        SteppedEngine engine = new SteppedEngine(threads);
        Redlock redlock = engine.redlock();
        List<CompletableFuture<Release>> released = new ArrayList<>();
        threads.begin();
        for (String thread : List.of("one", "other")) {
            threads.give(
                    thread,
                    () -> released.add(redlock.acquireAsync(redlock.request("orders"))
                            .thenCompose(lease -> lease.orElseThrow().releaseAsync())
                            .toCompletableFuture()));
        }
        return () -> {
            assertThat(released).extracting(LeaseScenes::result).containsExactly(Release.RELEASED, Release.RELEASED);
            assertThat(engine.isTaken()).isFalse();
        };
    }

    private static CompletableFuture<Release> release(HeldLease lease) {
        CompletableFuture<Release> result = lease.giveBack();
        assertThat(lease.isValid()).as("valid after its release").isFalse();
        return result;
    }

    private static <T> T result(CompletableFuture<T> future) {
        assertThat(future).isDone();
        return future.join();
    }
}
