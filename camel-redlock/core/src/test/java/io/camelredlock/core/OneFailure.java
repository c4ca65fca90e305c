// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.VirtualTime;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Environment;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.Metrics;
import io.camelredlock.core.spi.Node;
import io.camelredlock.core.spi.NodeListener;
import io.camelredlock.core.spi.Scheduler;
import io.camelredlock.core.spi.Ticker;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.core.spi.Vote;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Throws once, at the n-th call of one of an engine's dependencies, as if the machine were briefly short of memory or
 * threads.
 */
final class OneFailure {

    /** The dependencies of an engine. */
    enum Source {
        EXECUTOR,
        SCHEDULER,
        RANDOM,
        TICKER,
        NODE,
        METRICS
    }

    /** The kinds of failure. */
    static final class Injected extends Error {
        private static final long serialVersionUID = 1L;

        Injected(Source source, int call) {
            super("call " + call + " of " + source, null, false, false);
        }
    }

    private final Source source;
    private final int call;
    private boolean armed;
    private int calls;

    OneFailure(Source source, int call) {
        this.source = source;
        this.call = call;
    }

    /** Calls count from now on. */
    void arm() {
        armed = true;
    }

    /** Stops counting calls. */
    void disarm() {
        armed = false;
    }

    /** Calls that the test itself causes do not count. */
    <T> T unseen(Supplier<T> query) {
        boolean before = armed;
        armed = false;
        T seen = query.get();
        armed = before;
        return seen;
    }

    /** Whether it has thrown. */
    boolean isInjected() {
        return calls >= call;
    }

    private void called(Source now) {
        if (armed && now == source && ++calls == call) {
            throw new Injected(source, call);
        }
    }

    Environment around(Environment sound) {
        Executor callbacks = task -> {
            called(Source.EXECUTOR);
            sound.callbacks().execute(task);
        };
        Scheduler scheduler = (task, delayNanos) -> {
            called(Source.SCHEDULER);
            return sound.scheduler().schedule(task, delayNanos);
        };
        RandomGenerator random = () -> {
            called(Source.RANDOM);
            return sound.random().nextLong();
        };
        return new Environment(new Clock(sound.ticker()), scheduler, callbacks, random, () -> {}, new Figures());
    }

    List<Node> around(List<ModelNode> nodes) {
        return nodes.stream().<Node>map(Link::new).toList();
    }

    private final class Clock implements Ticker {
        private final Ticker sound;

        Clock(Ticker sound) {
            this.sound = sound;
        }

        @Override
        public long nanos() {
            called(Source.TICKER);
            return sound.nanos();
        }

        @Override
        public long wallMillis() {
            called(Source.TICKER);
            return sound.wallMillis();
        }
    }

    private final class Figures implements Metrics {

        @Override
        public void round(Verb verb, Result result, long nanos) {
            called(Source.METRICS);
        }

        @Override
        public void vote(String node, Vote.Kind kind, long nanos) {
            called(Source.METRICS);
        }

        @Override
        public void lost(Loss.Reason reason) {
            called(Source.METRICS);
        }
    }

    private final class Link implements Node {
        private final ModelNode sound;

        Link(ModelNode sound) {
            this.sound = sound;
        }

        @Override
        public String name() {
            return sound.name();
        }

        @Override
        public void start(NodeListener listener) {
            sound.start(new NodeListener() {
                @Override
                public void available(Node node) {
                    listener.available(Link.this);
                }

                @Override
                public void released(Node node, Resource resource) {
                    listener.released(Link.this, resource);
                }

                @Override
                public void watching(Node node, Resource resource) {
                    listener.watching(Link.this, resource);
                }

                @Override
                public void observed(Node node, Evidence evidence) {
                    listener.observed(Link.this, evidence);
                }
            });
        }

        @Override
        public Optional<Answer> submit(Call taken) {
            called(Source.NODE);
            return sound.submit(taken);
        }

        @Override
        public void watch(Resource resource) {
            called(Source.NODE);
            sound.watch(resource);
        }

        @Override
        public void unwatch(Resource resource) {
            called(Source.NODE);
            sound.unwatch(resource);
        }

        @Override
        public String condition() {
            return sound.condition();
        }

        @Override
        public void close() {
            sound.close();
        }
    }

    /** Lets time pass. An exception on a node or timer thread ends only the current step. */
    static void pass(VirtualTime time, Duration duration) {
        long until = time.nanos() + duration.toNanos();
        while (time.nanos() < until) {
            try {
                time.pass(Duration.ofNanos(until - time.nanos()));
            } catch (Injected reachedTheThread) {
                // as the loops of real nodes and timers do
            }
        }
    }
}
