// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.internal.exchange.hold.TurnsBench.Actor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;

/**
 * One seeded history of requests, beside a model of the rule that takes no short cut: it searches all waiters after
 * each event.
 */
final class RandomTurns {

    private static final int EVENTS = 60;

    private record Request(int arrival, Actor actor, boolean isCall, Executor thread, ReentryTurn turn) {}

    private final TurnsBench bench;
    private final long seed;
    private final Random random;
    private final List<? extends Executor> threads;
    private final List<Actor> actors = new ArrayList<>();
    private final List<Actor> holders = new ArrayList<>();
    private final List<Request> waiting = new ArrayList<>();
    private final List<Request> admitted = new ArrayList<>();
    private final List<Request> open = new ArrayList<>();

    /** The open turn in which each admitted request works. A step of the holder needs none. */
    private final Map<Request, Request> worksIn = new HashMap<>();

    private int event;
    private int woken;

    RandomTurns(CamelContext context, List<? extends Executor> threads, long seed) {
        this.bench = new TurnsBench(context);
        this.threads = threads;
        this.seed = seed;
        this.random = new Random(seed);
        actors.add(bench.first);
        holders.add(bench.first);
    }

    /** Returns how many requests got their turn after a wait. */
    int play() {
        for (event = 0; event < EVENTS; event++) {
            act();
            while (admitNext()) {
                // One turn may admit the next.
            }
            String when = "seed " + seed + ", event " + event;
            assertThat(admitted)
                    .as("%s: the rule admits these", when)
                    .allMatch(one -> one.turn().isAdmitted());
            assertThat(waiting)
                    .as("%s: the rule keeps these out", when)
                    .allMatch(one -> one.turn().isWaiting());
            assertThat(bench.turns.isEntered())
                    .as("%s: the release waits", when)
                    .isEqualTo(!open.isEmpty());
        }
        bench.turns.close();
        assertThat(waiting)
                .noneMatch(one -> one.turn().isWaiting() || one.turn().isAdmitted());
        return woken;
    }

    private void act() {
        Stream<Actor> running = actors.stream().filter(this::isRunning);
        switch (random.nextInt(20)) {
            case 0 -> any(running).ifPresent(Actor::stopWaiting);
            case 1 -> any(waiting.stream()).ifPresent(this::cancel);
            case 2 -> any(holders.stream().filter(this::isRunning)).ifPresent(this::handOnOrFinish);
            case 3, 4, 5, 6 -> any(running).map(Actor::split).ifPresent(actors::add);
            case 7, 8, 9, 10, 11, 12 -> any(admitted.stream()).ifPresent(this::cancel);
            default ->
                any(running)
                        .ifPresent(actor ->
                                any(threads.stream().filter(this::isFree)).ifPresent(thread -> ask(actor, thread)));
        }
    }

    private boolean isRunning(Actor actor) {
        return waiting.stream().noneMatch(one -> one.actor().equals(actor));
    }

    /** A step frees its thread while it waits, and a call does not. */
    private boolean isFree(Executor thread) {
        return waiting.stream().noneMatch(one -> one.isCall() && one.thread().equals(thread));
    }

    private <T> Optional<T> any(Stream<T> candidates) {
        List<T> all = candidates.toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
    }

    private void handOnOrFinish(Actor holder) {
        if (holders.indexOf(holder) == holders.size() - 1 && random.nextInt(4) > 0) {
            Actor queued = holder.sendToQueue();
            holders.add(queued);
            actors.add(queued);
        } else {
            holders.remove(holder);
            actors.remove(holder);
            holder.finish();
        }
    }

    private void ask(Actor actor, Executor thread) {
        boolean isCall = random.nextBoolean();
        ReentryTurn turn =
                CompletableFuture.supplyAsync(() -> actor.ask(isCall), thread).join();
        waiting.add(new Request(event, actor, isCall, thread, turn));
    }

    private void cancel(Request request) {
        waiting.remove(request);
        admitted.remove(request);
        worksIn.remove(request);
        open.retainAll(worksIn.values());
        bench.turns.cancel(request.turn());
    }

    private boolean admitNext() {
        Optional<Request> next = waiting.stream().filter(this::mayEnter).findFirst();
        next.ifPresent(this::admit);
        return next.isPresent();
    }

    private boolean mayEnter(Request request) {
        if (open.isEmpty()) {
            return holders.isEmpty() || request.actor().isWithin(holders.get(0));
        }
        Request inside = open.getLast();
        if (inside.isCall() && inside.thread().equals(request.thread()) && inside.arrival() < request.arrival()) {
            return true;
        }
        return request.actor().isWithin(inside.actor()) && !(inside.isCall() && request.isCall());
    }

    private void admit(Request request) {
        waiting.remove(request);
        admitted.add(request);
        woken += request.arrival() < event ? 1 : 0;
        Optional<Request> step = open.stream().filter(turn -> !turn.isCall()).reduce((older, newer) -> newer);
        Optional<Actor> working =
                step.map(Request::actor).or(() -> holders.stream().findFirst());
        if (!request.isCall() && working.equals(Optional.of(request.actor()))) {
            step.ifPresent(turn -> worksIn.put(request, turn));
        } else {
            open.add(request);
            worksIn.put(request, request);
        }
    }
}
