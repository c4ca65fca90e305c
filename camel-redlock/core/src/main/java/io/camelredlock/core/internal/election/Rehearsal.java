// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.election;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Call;
import io.camelredlock.core.ClockSample;
import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.Environment;
import io.camelredlock.core.Evidence;
import io.camelredlock.core.Incarnation;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Node;
import io.camelredlock.core.NodeListener;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Ticker;
import io.camelredlock.core.internal.time.Guard;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Plays one election against scripted nodes, so that the JVM has loaded and linked the engine's code before the first takeover of a
 * standby needs it. It runs on the calling thread, with a stopped clock and no I/O.
 */
public final class Rehearsal implements Ticker, ElectionListener {

    private static final String NAME = "rehearsal";

    private static final AtomicBoolean PLAYED = new AtomicBoolean();
    private static final long NOW_MILLIS = 1_000_000;
    private static final Evidence CLEAN = new Evidence(
            new Incarnation("marker:run:data:1", "run", "data"), new ClockSample(NOW_MILLIS, 0, 0), false, "");

    private final Queue<Call> calls = new ArrayDeque<>();
    private final List<Runnable> releaseNotices = new ArrayList<>();

    Rehearsal() {}

    /** Rehearses unless this JVM has done so. */
    public static void once() {
        if (!PLAYED.getAndSet(true)) {
            Guard.run(new Rehearsal()::play, "{} failed; the first takeover will be slower", "The warm-up");
        }
    }

    /** Follows, takes over and stops. Returns whether it led. */
    boolean play() {
        Environment environment =
                new Environment(this, (task, delay) -> () -> {}, Runnable::run, new SecureRandom(), () -> {});
        List<ScriptedNode> nodes =
                Stream.of("a", "b", "c", "d", "e").map(ScriptedNode::new).toList();
        LeaderElection election =
                new Redlock(nodes, RedlockOptions.builder().memberId(NAME).build(), environment).election(NAME, this);
        election.start();
        answer(Answer.held(1, "leader"));
        releaseNotices.forEach(Runnable::run);
        calls.remove().answer(Answer.held(1, "leader")); // The attempt often overtakes the release on a node.
        answer(Answer.granted(List.of(1L)));
        boolean led = election.isLeader();
        election.stop(CompletableFuture.completedFuture(null));
        answer(Answer.ok(List.of()));
        return led;
    }

    private void answer(Answer answer) {
        while (!calls.isEmpty()) {
            calls.remove().answer(answer.withEvidence(CLEAN));
        }
    }

    @Override
    public long nanos() {
        return 0;
    }

    @Override
    public long wallMillis() {
        return NOW_MILLIS;
    }

    private final class ScriptedNode implements Node {

        private final String name;

        ScriptedNode(String name) {
            this.name = name;
        }

        @Override
        public Optional<Answer> submit(Call call) {
            calls.add(call);
            return Optional.empty();
        }

        @Override
        public void start(NodeListener listener) {
            releaseNotices.add(() -> listener.released(this, Resource.leadership(NAME), 1));
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public String condition() {
            return "ok";
        }

        @Override
        public void watch(Resource resource) {}

        @Override
        public void unwatch(Resource resource) {}

        @Override
        public void close() {}
    }
}
