// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.services;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.Resource;
import io.camelredlock.core.TakeoverDelay;
import io.camelredlock.core.integration.Pause;
import io.camelredlock.core.internal.listener.UserCallbacks;
import io.camelredlock.core.internal.mark.MarkRetries;
import io.camelredlock.core.internal.pause.ForgottenHolders;
import io.camelredlock.core.internal.pause.PauseLine;
import io.camelredlock.core.internal.pause.PauseList;
import io.camelredlock.core.internal.pause.PauseRounds;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.spi.Node;
import io.camelredlock.core.spi.Ticker;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.core.spi.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The names that operators have paused on all members. Every node and every member keeps the whole list, and a member
 * restores what a node forgets. Each member judges the end of a pause by its own wall clock.
 *
 * <p>The engine's {@link io.camelredlock.core.recipes.ScheduledJob}s obey the list. Locks and {@link LeaderElection}s
 * do not, and exclusion never depends on it. The engine sends nothing and knows no pause before {@link #start}.
 * Thread-safe.
 */
public final class Pauses {

    private static final int LONGEST_TEXT = 200;
    private static final Duration LONGEST_PAUSE = Duration.ofDays(366);

    private final NodeGroup nodes;
    private final MarkRetries retries;
    private final UserCallbacks callbacks;
    private final Ticker ticker;
    private final ForgottenHolders forgotten;
    private final PauseList list = new PauseList();

    private volatile @Nullable PauseRounds rounds;
    private boolean closed;

    public Pauses(
            NodeGroup nodes,
            MarkRetries retries,
            UserCallbacks callbacks,
            Ticker ticker,
            Supplier<Optional<TakeoverDelay>> delay) {
        this.nodes = nodes;
        this.retries = retries;
        this.callbacks = callbacks;
        this.ticker = ticker;
        this.forgotten = new ForgottenHolders(nodes, delay);
    }

    /**
     * Makes this engine read the list three times per ttl until it closes. Call it once, before the engine's jobs
     * start. Custom {@link Node}s must support {@link Verb#PAUSES} for this.
     *
     * @param listener runs after each read and each change of the list, but not when the time of a pause is up. It runs
     *     on a thread of the engine and must not block
     */
    public void start(Runnable listener) {
        synchronized (this) {
            if (closed) {
                throw new RedlockClosedException();
            }
            if (rounds != null) {
                throw new IllegalStateException("This engine follows the pauses already.");
            }
            rounds = new PauseRounds(nodes, ticker, list, listener);
        }
        poll();
    }

    /**
     * Reads the list from a quorum, and keeps trying for the timeout. Does nothing before {@link #start}.
     *
     * @return fails with {@link QuorumUnreachableException} if too few nodes answered
     */
    public CompletionStage<Void> refresh(Duration timeout) {
        PauseRounds started = rounds;
        return started == null
                ? CompletableFuture.completedFuture(null)
                : callbacks.deliver(retries.within(timeout, started::read));
    }

    /** Returns whether this engine follows the list, but has not read it from a quorum within one ttl. */
    public boolean isStale() {
        PauseRounds started = rounds;
        return started != null && started.isStale();
    }

    /** Returns the pause that holds now. It asks no node. */
    public Optional<Pause> of(String name) {
        return list.holding(name, now());
    }

    /** Returns the pauses that hold now, sorted by name. It asks no node. */
    public List<Pause> all() {
        return list.holding(now());
    }

    /** Returns the pause that holds now or has ended last; empty if the name was never paused. It asks no node. */
    public Optional<Pause> latest(String name) {
        return list.latest(name);
    }

    /**
     * Pauses the name, or replaces the reason and end of its pause. Returns when a quorum has the order.
     *
     * @param reason 1 to 200 characters
     * @param by who gives the order; the first 200 characters are kept
     * @param duration from a second to 366 days, or null for a pause that lasts until {@link #resume}
     * @throws IllegalStateException if a simultaneous order has won, or before {@link #start}
     * @throws QuorumUnreachableException if too few nodes answered; the order may still take effect, so repeat it
     */
    public Pause pause(String name, String reason, String by, @Nullable Duration duration) {
        check(name, reason, duration);
        String author = by.substring(0, by.offsetByCodePoints(0, Math.min(characters(by), LONGEST_TEXT)));
        return afterRead(started -> {
            Instant now = now();
            PauseLine order = list.toPause(
                    name, reason, author, Optional.ofNullable(duration).map(now::plus), now);
            return started.write(order).thenApply(_ -> order.pause());
        });
    }

    /**
     * Ends the pause, and returns whether there was one. It writes in any case, because a pause that failed may still
     * spread. It throws like {@link #pause}.
     */
    public boolean resume(String name) {
        checkName(name);
        return afterRead(started -> {
            boolean wasPaused = of(name).isPresent();
            return started.write(list.toResume(name, now())).thenApply(_ -> wasPaused);
        });
    }

    /**
     * Returns whether a holder of this paused lock or leadership may still work although the nodes show none, because
     * they may have lost data. It asks no node, so call it after {@link Admin#holder}, whose replies reveal such a
     * loss.
     */
    public boolean mayHaveForgottenHolder(Resource resource) {
        return latest(resource.name())
                .filter(pause -> forgotten.mayExist(Duration.between(pause.since(), now())))
                .isPresent();
    }

    /** Throws {@link IllegalArgumentException} if {@link #pause} would refuse these arguments. */
    public static void check(String name, String reason, @Nullable Duration duration) {
        checkName(name);
        if (reason == null || reason.isBlank() || characters(reason) > LONGEST_TEXT) {
            throw new IllegalArgumentException(
                    "reason must have 1 to " + LONGEST_TEXT + " characters, and not only blanks");
        }
        if (duration != null && (duration.toSeconds() < 1 || duration.compareTo(LONGEST_PAUSE) > 0)) {
            throw new IllegalArgumentException(
                    "duration must be from 1s to 366d; leave it out for a pause without end");
        }
    }

    private static void checkName(String name) {
        if (name == null
                || name.isBlank()
                || !UTF_8.newEncoder().canEncode(name)
                || name.getBytes(UTF_8).length > Resource.MAX_BYTES) {
            throw new IllegalArgumentException(
                    "name must take 1 to " + Resource.MAX_BYTES + " bytes of UTF-8, and not be blank");
        }
    }

    private static int characters(String text) {
        return text.codePointCount(0, text.length());
    }

    /**
     * An order needs the latest version of its name, so that it wins over all earlier orders whatever the clocks say.
     */
    private <T> T afterRead(Function<PauseRounds, CompletableFuture<T>> order) {
        PauseRounds started = rounds;
        if (started == null) {
            throw new IllegalStateException("This engine does not follow the pauses. Call Pauses.start first.");
        }
        return Waiting.on(retries.within(Duration.ZERO, started::read).thenCompose(_ -> order.apply(started)));
    }

    private Instant now() {
        return Instant.ofEpochMilli(ticker.wallMillis());
    }

    /** Reads the pauses from the nodes now, if anybody watches them. */
    public void poll() {
        Optional.ofNullable(rounds).ifPresent(PauseRounds::poll);
    }

    /** Only the engine calls this, when it closes. */
    public CompletableFuture<Void> close() {
        synchronized (this) {
            closed = true;
        }
        Optional.ofNullable(rounds).ifPresent(PauseRounds::close);
        return CompletableFuture.completedFuture(null);
    }
}
