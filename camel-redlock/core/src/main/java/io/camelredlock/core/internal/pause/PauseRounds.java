// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.pause;

import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.Resource;
import io.camelredlock.core.internal.concurrent.FailureGuard;
import io.camelredlock.core.internal.concurrent.InlineSerialExecutor;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.internal.round.QuorumFailure;
import io.camelredlock.core.internal.round.Round;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.internal.time.LeaseValidity;
import io.camelredlock.core.internal.time.ResettableTimer;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.LogEscaping;
import io.camelredlock.core.spi.Ticker;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.core.spi.Vote;
import io.camelredlock.core.spi.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member's list of the operators' pauses and those of the nodes in agreement. Each list has one
 * {@link PauseLine} for each name. Thread-safe.
 *
 * <p>Each round asks all nodes, and succeeds with a quorum. The member merges every answer into its list, and then
 * sends that node the lines that it lacks. So any member restores what a node forgets, and an order that has reached
 * one node spreads. A member learns even its own orders only from the answers.
 *
 * <p>A node names its list by a digest, and leaves the list out if the command has that digest. So the member keeps a
 * copy of each node's list. All steps run in one serial executor, on the threads of the nodes and the timer.
 */
public final class PauseRounds {

    private static final Logger LOG = LoggerFactory.getLogger(PauseRounds.class);
    private static final List<Resource> KEY = List.of(new Resource(Resource.Space.MEMBERS, "pauses"));
    private static final int READS_PER_TTL = 3;
    private static final int LOGGED_CHARACTERS = 100;

    /** One node's list of pauses, as this member last read it. */
    private record Copy(String digest, Set<String> lines) {}

    private final NodeGroup nodes;
    private final Ticker ticker;
    private final PauseList list;
    private final Runnable listener;
    private final InlineSerialExecutor serial = new InlineSerialExecutor(_ -> retrySoon());
    private final ResettableTimer nextPoll;
    private final Copy[] copies;
    private final long startNanos;
    private final List<CompletableFuture<Void>> readers = new ArrayList<>();

    private volatile long freshUntilNanos;
    private boolean isReading;
    private boolean hasWarned;
    private boolean closed;

    public PauseRounds(NodeGroup nodes, Ticker ticker, PauseList list, Runnable listener) {
        this.nodes = nodes;
        this.ticker = ticker;
        this.list = list;
        this.listener = listener;
        this.nextPoll = new ResettableTimer(nodes.timers(), serial);
        this.copies = new Copy[nodes.size()];
        Arrays.fill(copies, new Copy("-", Set.of()));
        this.startNanos = ticker.nanosNotAhead();
        this.freshUntilNanos = startNanos;
    }

    public boolean isStale() {
        return ticker.nanos() - freshUntilNanos >= 0;
    }

    /** Reads the list now, but not on the caller's thread, and then regularly. */
    public void poll() {
        serial.run(() -> pollAfter(0));
    }

    /** Completes with a round that begins after this call. All calls during one round share the next. */
    public CompletableFuture<Void> read() {
        CompletableFuture<Void> reader = new CompletableFuture<>();
        serial.run(() -> {
            readers.add(reader);
            readUnlessBusy();
        });
        return reader;
    }

    /** Completes when a quorum has the order, and fails if the answers show a later one. */
    public CompletableFuture<Void> write(PauseLine order) {
        return serial.compose(() -> exchange("changing the pauses", List.of(order))
                .thenRun(() -> {
                    if (list.overrules(order)) {
                        throw new IllegalStateException(
                                "A simultaneous order for "
                                        + Resource.lock(order.pause().name())
                                        + " has won. Check the state of the pause, and repeat your order if you still need it.");
                    }
                }));
    }

    public void close() {
        serial.run(() -> {
            closed = true;
            nextPoll.cancel();
            takeReaders().forEach(reader -> reader.completeExceptionally(new RedlockClosedException()));
        });
    }

    private void pollAfter(long nanos) {
        if (!closed) {
            nextPoll.set(nanos, this::readUnlessBusy);
        }
    }

    private void retrySoon() {
        long delay = nodes.options().retryDelay().toNanos()
                + nodes.timers().jitter(nodes.timeout().toNanos());
        pollAfter(Math.min(delay, ttlNanos() / READS_PER_TTL));
    }

    private List<CompletableFuture<Void>> takeReaders() {
        List<CompletableFuture<Void>> taken = List.copyOf(readers);
        readers.clear();
        return taken;
    }

    private void readUnlessBusy() {
        if (!isReading) {
            CompletableFuture<Void> round = exchange("reading the pauses", List.of());
            List<CompletableFuture<Void>> served = takeReaders();
            isReading = true;
            FailureGuard.whenDone(round, (_, failure) -> serial.run(() -> afterRead(served, failure)));
        }
    }

    private void afterRead(List<CompletableFuture<Void>> served, @Nullable Throwable failure) {
        isReading = false;
        if (failure == null) {
            served.forEach(reader -> reader.complete(null));
            pollAfter(ttlNanos() / READS_PER_TTL);
            logRecovery();
        } else {
            served.forEach(reader -> reader.completeExceptionally(Waiting.cause(failure)));
            retrySoon();
            warnIfStale(Waiting.cause(failure));
        }
        if (!readers.isEmpty()) {
            readUnlessBusy();
        }
    }

    /**
     * Warns once that the member's list is out of date. It keeps quiet for the first ttl, because reads fail while the
     * nodes connect.
     */
    private void warnIfStale(Throwable failure) {
        if (!hasWarned && !closed && isStale() && ticker.nanos() - startNanos >= ttlNanos()) {
            hasWarned = true;
            LOG.warn(
                    "This member begins no term and runs no job until it knows what is paused: {}",
                    failure.getMessage());
        }
    }

    private void logRecovery() {
        if (hasWarned) {
            hasWarned = false;
            LOG.info("This member can read the pauses again");
        }
    }

    private CompletableFuture<Void> exchange(String task, List<PauseLine> orders) {
        long beganNanos = ticker.nanosNotAhead();
        MergeRound round = new MergeRound();
        return new Round(nodes, serial, round)
                .ask(node -> command(round.known[node], orders))
                .thenAccept(votes -> {
                    if (!round.isDecided(votes)) {
                        throw QuorumFailure.of(task, nodes.quorum(), votes.list());
                    }
                    freshUntilNanos = LeaseValidity.later(freshUntilNanos, beganNanos + ttlNanos());
                    notifyListener();
                });
    }

    private Command command(Copy known, List<PauseLine> lines) {
        List<Token> words = Stream.concat(
                        Stream.of(known.digest()), lines.stream().map(PauseLine::text))
                .map(Token::new)
                .toList();
        return nodes.command(Verb.PAUSES, KEY, words, Duration.ZERO, List.of());
    }

    /** Merges the answer to a command that had the digest of this copy. */
    private void learn(int node, Copy known, Answer answer) {
        List<String> words = answer.members().stream().map(Answer.Member::id).toList();
        if (words.getFirst().equals(known.digest())) {
            copies[node] = known;
            return;
        }
        Copy stored = new Copy(words.getFirst(), new HashSet<>(words.subList(1, words.size())));
        boolean hasNews = false;
        for (String text : stored.lines()) {
            hasNews |= !copies[node].lines().contains(text) && merge(node, text);
        }
        copies[node] = stored;
        if (hasNews) {
            notifyListener();
        }
    }

    private boolean merge(int node, String text) {
        Optional<PauseLine> line = PauseLine.parse(text);
        if (line.isEmpty()) {
            LOG.warn(
                    "This member ignores a damaged line in the pauses on node {}. Pause or resume its name to replace it: {}",
                    nodes.name(node),
                    LogEscaping.of(text.substring(0, Math.min(text.length(), LOGGED_CHARACTERS))));
        }
        return line.isPresent() && list.merge(line.get(), Instant.ofEpochMilli(ticker.wallMillis()));
    }

    /** Sends the node the lines that it lacks. The next read shows whether that has worked. */
    private void restore(int node) {
        List<PauseLine> missing = list.missingFrom(copies[node].lines());
        if (!missing.isEmpty()) {
            nodes.send(node, command(copies[node], missing));
        }
    }

    private void notifyListener() {
        FailureGuard.run(listener, "The listener of {} threw", "the pauses");
    }

    private long ttlNanos() {
        return nodes.options().ttl().toNanos();
    }

    private final class MergeRound implements Round.Handler {

        private final Copy[] known = copies.clone();

        @Override
        public boolean isDecided(Votes votes) {
            return nodes.quorum().isReachedBy(votes.granted());
        }

        @Override
        public Vote judged(int node, Vote vote) {
            if (vote.kind() == Vote.Kind.GRANTED) {
                learn(node, known[node], vote.answer());
                restore(node);
            }
            return vote;
        }
    }
}
