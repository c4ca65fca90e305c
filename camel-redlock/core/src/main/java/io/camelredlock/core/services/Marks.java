// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.services;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.Resource;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.core.internal.config.OptionRules;
import io.camelredlock.core.internal.hold.CallScopedLease;
import io.camelredlock.core.internal.lease.HeldLease;
import io.camelredlock.core.internal.listener.UserCallbacks;
import io.camelredlock.core.internal.mark.MarkBatch;
import io.camelredlock.core.internal.mark.MarkNames;
import io.camelredlock.core.internal.mark.MarkRetries;
import io.camelredlock.core.internal.mark.MarkRounds;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.internal.time.LeaseValidity;
import io.camelredlock.core.spi.Waiting;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Records on the nodes which work is finished (S-W). A mark belongs to a key and holds a number that only rises. Every
 * read finds a written mark for as long as a majority of the nodes keeps it.
 *
 * <p>To do work once, acquire {@link #request}, then {@link #read}, work, {@link #write} and release, in this order.
 * A key may be any text of any length. {@link Redlock#marks} creates an instance, which holds no state. Thread-safe.
 */
public final class Marks {

    private final MarkRounds rounds;
    private final MarkRetries retries;
    private final UserCallbacks callbacks;
    private final MarkNames names;
    private final Duration timeout;

    public Marks(MarkRounds rounds, MarkRetries retries, UserCallbacks callbacks, String name, Duration timeout) {
        OptionRules.atLeast("timeout", timeout, Duration.ZERO);
        this.rounds = rounds;
        this.retries = retries;
        this.callbacks = callbacks;
        this.names = new MarkNames(name);
        this.timeout = LeaseValidity.finite(timeout);
    }

    /**
     * Returns a copy whose reads and writes keep trying for this long while too few nodes answer. The default is one
     * attempt.
     */
    public Marks timeout(Duration value) {
        return new Marks(rounds, retries, callbacks, names.name(), value);
    }

    /** Creates a request for the lease that guards the work on a key, with the defaults of {@link Redlock#request}. */
    public LeaseRequest request(String key) {
        return LeaseRequest.of(rounds.nodes().options(), List.of(names.work(key)));
    }

    /**
     * Returns whether the nodes had neither a mark nor an earlier lease for the key when they granted this lease. Its
     * holder may then skip the {@link #read}. False proves nothing. This method asks no node.
     *
     * @param lease a lease that was acquired with {@link #request}
     */
    public boolean isNew(Lease lease) {
        return CallScopedLease.unwrap(lease) instanceof HeldLease held
                && held.workGrants().filter(Votes::areAllGrantsNew).isPresent()
                && !retries.unwritten().hadAnyLately();
    }

    /**
     * Returns whether a node had a mark for the key when it granted this lease. A holder that needs no number may then
     * skip the {@link #read}. False proves nothing. This method waits for no node, and renews or repairs the mark in
     * the background.
     *
     * @param lease a lease that was acquired with {@link #request}
     */
    public boolean isMarked(Lease lease) {
        return CallScopedLease.unwrap(lease) instanceof HeldLease held
                && held.workGrants()
                        .filter(grants -> rounds.isShownBy(
                                grants, held.state().request().resources().getFirst()))
                        .isPresent();
    }

    /**
     * Reads a mark from a quorum of nodes. A node renews the mark if less than half of the retention is left, and the
     * engine copies it to the nodes that lack it. Reading works on a node that is out of memory. The read also finds
     * a mark that this member is still trying to write after the lease of its work has ended.
     *
     * @return the highest number that the quorum has, or empty if the key has no mark
     * @throws QuorumUnreachableException if too few nodes answered
     */
    public OptionalLong read(String key) {
        return Waiting.on(reading(key));
    }

    /** Asynchronous {@link #read}. The stage fails with the same exception. */
    public CompletionStage<OptionalLong> readAsync(String key) {
        return callbacks.deliver(reading(key));
    }

    private CompletableFuture<OptionalLong> reading(String key) {
        Resource mark = names.mark(key);
        return retries.within(timeout, () -> read(mark));
    }

    private CompletableFuture<OptionalLong> read(Resource mark) {
        return retries.unwritten().read(mark, rounds);
    }

    /**
     * Reads many marks like {@link #read}, in a few round trips and within one timeout.
     *
     * @return what {@link #read} would return for each key; a key is missing if too few nodes answered for it
     */
    public Map<String, OptionalLong> readAll(Collection<String> keys) {
        Map<String, OptionalLong> found = new HashMap<>();
        MarkBatch<OptionalLong> batch = new MarkBatch<>(keys, key -> read(names.mark(key)), found::put);
        try {
            Waiting.on(retries.within(timeout, batch::attempt));
        } catch (QuorumUnreachableException unanswered) {
            // The missing keys report it.
        }
        return found;
    }

    /**
     * Writes a mark to all nodes, and returns when a quorum has it. It needs no lease, and you may repeat it.
     *
     * @param number any number that is not negative; a node that has a higher one keeps that
     * @throws QuorumUnreachableException if too few nodes confirmed; a later read may still find the mark
     */
    public void write(String key, long number) {
        Waiting.on(writing(key, number));
    }

    /** Asynchronous {@link #write}. The stage fails with the same exception. */
    public CompletionStage<Void> writeAsync(String key, long number) {
        return callbacks.deliver(writing(key, number));
    }

    private CompletableFuture<Void> writing(String key, long number) {
        requireNotNegative(number);
        Resource mark = names.mark(key);
        return repeat(List.of(key), number, () -> rounds.write(mark, number));
    }

    /**
     * While a write is being repeated, from its first failed attempt to its last one, the reads of this member find the
     * marks of these keys.
     */
    private CompletableFuture<Void> repeat(
            Collection<String> unwritten, long number, Supplier<CompletableFuture<Void>> attempt) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        AtomicBoolean hasFailed = new AtomicBoolean(timeout.isZero());
        return retries.within(
                        timeout,
                        () -> attempt.get().whenComplete((_, failure) -> {
                            if (failure != null && !hasFailed.getAndSet(true)) {
                                unwritten.forEach(key -> retries.unwritten().add(names.mark(key), number, end));
                            }
                        }))
                .whenComplete((_, _) -> end.complete(null));
    }

    /**
     * Writes many marks like {@link #write}, in a few round trips and within one timeout.
     *
     * @return the keys that too few nodes confirmed, each with the failure that ended the last attempt
     */
    public Map<String, RedlockException> writeAll(Collection<String> keys, long number) {
        requireNotNegative(number);
        Set<String> unwritten = new HashSet<>(keys);
        MarkBatch<Void> batch =
                new MarkBatch<>(keys, key -> rounds.write(names.mark(key), number), (key, _) -> unwritten.remove(key));
        try {
            Waiting.on(repeat(unwritten, number, batch::attempt));
            return Map.of();
        } catch (RedlockException failure) {
            return unwritten.stream().collect(Collectors.toMap(key -> key, _ -> failure));
        }
    }

    /**
     * Repeats a failed write in the background, and keeps the lease of its work meanwhile, so that no member repeats
     * the work. Release the lease as usual: that returns at once, and takes effect when the attempts end. They end
     * after an hour, when the engine closes, and when any member calls {@link #forget} or {@link #clear}.
     *
     * <p>The attempts go on if the lease is lost or has ended, and this member's reads then find the mark. Another
     * member may repeat the work until the mark arrives. The mark never undoes a later {@link #clear}, but it undoes
     * the {@link #forget} of another member if this one stays cut off for {@code maxTtl} after that call.
     *
     * @return whether the engine keeps the lease or its claim; false if both have ended
     */
    public boolean keepWriting(String key, long number, Lease lease) {
        requireNotNegative(number);
        Lease own = CallScopedLease.unwrap(lease);
        CompletableFuture<?> end = retries.pending().add(rounds, names.mark(key), number, LeaseWatch.of(own)::isValid);
        if (!(own instanceof HeldLease held) || !held.keepsOthersOut()) {
            return false;
        }
        CompletableFuture<?> kept = end.copy();
        held.keepUntil(kept);
        held.state().onEnd(_ -> {
            if (!held.isClaimed()) {
                kept.complete(null);
            }
        });
        return true;
    }

    private static void requireNotNegative(long number) {
        if (number < 0) {
            throw new IllegalArgumentException("number must not be negative, but is " + number);
        }
    }

    /**
     * Deletes the mark of one key, so that its work can run again.
     *
     * @return whether any node had the mark
     * @throws QuorumUnreachableException unless every node confirmed, because reads would restore the mark from the
     *     others
     */
    public boolean forget(String key) {
        Resource mark = names.mark(key);
        boolean wasMarked = Waiting.on(rounds.forget(mark));
        retries.pending().deleted(mark::equals);
        return wasMarked;
    }

    /**
     * Makes all marks of this name invalid. They take up memory until their retention is over.
     *
     * @throws QuorumUnreachableException unless every node confirmed, and always behind a proxy
     */
    public void clear() {
        Waiting.on(rounds.clear(names.all()));
        retries.pending().deleted(mark -> mark.name().startsWith(names.name() + ":"));
    }
}
