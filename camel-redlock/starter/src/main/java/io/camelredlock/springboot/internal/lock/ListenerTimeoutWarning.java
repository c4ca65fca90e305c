// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.lock;

import io.camelredlock.component.internal.options.Durations;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Takeover;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once for each method whose timeout can make a message listener or a route from a queue lose messages.
 * A call whose timeout is shorter than a takeover wait fails at once, so a listener uses up its redeliveries in a
 * moment. Thread-safe.
 */
final class ListenerTimeoutWarning {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerTimeoutWarning.class);

    private static final List<String> CONTAINERS = List.of(
            "org.springframework.kafka.listener.",
            "org.springframework.jms.listener.",
            "org.springframework.amqp.rabbit.listener.",
            "org.springframework.rabbit.stream.listener.",
            "org.springframework.pulsar.listener.",
            "org.springframework.data.redis.listener.",
            "org.springframework.data.redis.stream.",
            "io.awspring.cloud.sqs.listener.");

    /**
     * Whether this thread is that of a message listener. It is remembered, which spares a web request the walk through
     * its stack. Where listeners share their threads, a refused call still causes the warning.
     */
    private final ThreadLocal<Boolean> isListenersThread =
            ThreadLocal.withInitial(ListenerTimeoutWarning::isInListener);

    private final Set<LockedMethod> judged = ConcurrentHashMap.newKeySet();
    private final Set<LockedMethod> warned = ConcurrentHashMap.newKeySet();

    /**
     * The calls that have found their lock held for them. They are correct even if an outage ends that lock just before
     * one.
     */
    private final Set<RouteCall> underLock = ConcurrentHashMap.newKeySet();

    private record RouteCall(String route, LockedMethod method) {}

    void beforeCall(LockedMethod method, LeaseRequest request, Redlock engine) {
        Duration wait = engine.options().longestHold();
        if (request.timeout().compareTo(wait) >= 0 || warned.contains(method)) {
            return;
        }
        Optional<String> route = engine.threadLocks().queueRoute();
        boolean canLose =
                route.isPresent() ? !noteIfUnderLock(route.get(), method, engine, request) : isListenersThread.get();
        if (canLose && judged.add(method) && waitsAfterRestart(engine)) {
            warn(method, route, request.timeout(), "the wait after a restart of Redis", wait);
        }
    }

    void afterRefusal(LockedMethod method, LeaseRequest request, Redlock engine, Duration remaining) {
        Optional<String> route = engine.threadLocks().queueRoute();
        if (!warned.contains(method)
                && (route.isPresent() ? !underLock.contains(new RouteCall(route.get(), method)) : isInListener())) {
            warn(method, route, request.timeout(), "the rest of the present takeover wait", remaining);
        }
    }

    /**
     * Returns whether this call or an earlier one of the route has found all its locks held. Nobody re-enters a permit.
     */
    private boolean noteIfUnderLock(String route, LockedMethod method, Redlock engine, LeaseRequest request) {
        RouteCall call = new RouteCall(route, method);
        if (!underLock.contains(call)
                && method.permits() == 1
                && request.resources().stream()
                        .allMatch(lock -> engine.threadLocks().holds(engine.request(lock.name())))) {
            underLock.add(call);
        }
        return underLock.contains(call);
    }

    /**
     * Whether locks have the whole takeover wait after a restart of Redis. A roll call shortens that wait, and a quorum
     * of other nodes spares it.
     */
    private static boolean waitsAfterRestart(Redlock engine) {
        Takeover takeover = engine.options().takeover();
        return takeover == Takeover.STRICT
                || (takeover.mayWait()
                        && takeover != Takeover.ROLL_CALL
                        && engine.nodes().size() < 3);
    }

    private void warn(LockedMethod method, Optional<String> route, Duration timeout, String occasion, Duration wait) {
        if (!warned.add(method)) {
            return;
        }
        if (route.isPresent()) {
            LOG.warn(
                    "{} runs in route '{}', which consumes from a queue, and its timeout of {} does not cover {}, which is about {} s."
                            + " During such a wait each call fails at once, so the route can lose messages. Only steps are held back."
                            + " {}, and give the consumer the options from the manual's page redis/outages.md."
                            + " This warning appears only once for each method.",
                    method,
                    route.get(),
                    Durations.text(timeout),
                    occasion,
                    wait.toSeconds() + 1,
                    method.permits() == 1
                            ? "Put a lock step with the same name and no timeout before the bean"
                            : "Replace the annotation by a step with the same name and permits, and no timeout");
        } else {
            LOG.warn(
                    "{} runs in a message listener, and its timeout of {} does not cover {}, which is about {} s. During such a wait"
                            + " each call fails at once, so the listener can use up its redeliveries and skip messages for good. Give"
                            + " the method a longer timeout than that, and let the listener's error handler repeat a RedlockException"
                            + " without a limit. This warning appears only once for each method.",
                    method,
                    Durations.text(timeout),
                    occasion,
                    wait.toSeconds() + 1);
        }
    }

    private static boolean isInListener() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .anyMatch(name -> CONTAINERS.stream().anyMatch(name::startsWith)));
    }
}
