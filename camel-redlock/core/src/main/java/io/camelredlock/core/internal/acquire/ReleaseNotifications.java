// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.Resource;
import io.camelredlock.core.internal.concurrent.FailureGuard;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.Node;
import io.camelredlock.core.spi.NodeListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.ObjIntConsumer;

/**
 * Passes the nodes' notifications on to those in this engine that wait for them. So a waiter tries again as soon as its
 * lock is released or a node is back, and the member list is read when it changes. Thread-safe.
 */
public final class ReleaseNotifications implements NodeListener {

    /** Receives notifications on the threads of the nodes; see {@link NodeListener}. */
    public interface Subscriber {

        /** {@code waiters} is the number of notified engines, or 0 if unknown. */
        void released(int node, int waiters);

        default void taken(int node, Answer.Present grant) {}

        void available();

        void watching(int node);
    }

    private final NodeGroup nodes;
    private final boolean enabled;
    private final List<Runnable> whenAvailable = new CopyOnWriteArrayList<>();
    private final Map<Resource, List<Subscriber>> subscribers = new ConcurrentHashMap<>();

    /** {@code whenAvailable} runs when a node votes again. */
    ReleaseNotifications(NodeGroup nodes, Runnable whenAvailable) {
        this.nodes = nodes;
        this.enabled = nodes.options().notifications();
        this.whenAvailable.add(whenAvailable);
    }

    /** Adds an action for a node that votes again. It runs on the thread of that node. */
    public void whenAvailable(Runnable action) {
        whenAvailable.add(action);
    }

    public void add(Resource resource, Subscriber subscriber) {
        subscribers.merge(resource, List.of(subscriber), ReleaseNotifications::joined);
        confirm(resource); // last, so that the subscriber gets the confirmation
    }

    /**
     * Like {@link #add}, but uses the subscription of other subscribers as it is. The subscriber then gets no
     * confirmation.
     */
    void share(Resource resource, Subscriber subscriber) {
        if (subscribers
                        .merge(resource, List.of(subscriber), ReleaseNotifications::joined)
                        .size()
                == 1) {
            confirm(resource);
        }
    }

    /** Subscribes, also a second time. Each node that can notify then calls {@link Subscriber#watching}. */
    void confirm(Resource resource) {
        each(resource, Node::watch);
    }

    public void remove(Resource resource, Subscriber subscriber) {
        subscribers.computeIfPresent(resource, (_, before) -> {
            List<Subscriber> after = new ArrayList<>(before);
            after.remove(subscriber);
            if (after.isEmpty()) {
                each(resource, Node::unwatch);
                return null;
            }
            return List.copyOf(after);
        });
    }

    private static List<Subscriber> joined(List<Subscriber> before, List<Subscriber> more) {
        List<Subscriber> after = new ArrayList<>(before);
        after.addAll(more);
        return List.copyOf(after);
    }

    private void each(Resource resource, BiConsumer<Node, Resource> action) {
        for (int number = 0; enabled && number < nodes.size(); number++) {
            Node node = nodes.all().get(number);
            FailureGuard.run(
                    () -> action.accept(node, resource),
                    "Cannot change the subscriptions on node {}; waiters poll it instead",
                    nodes.name(number));
        }
    }

    @Override
    public void available(Node node) {
        subscribers.values().forEach(each -> each.forEach(Subscriber::available));
        whenAvailable.forEach(Runnable::run);
    }

    /** A member that has made no attempt meanwhile must also leave the holders time to return (S-T10). */
    @Override
    public void refusing(Node node) {
        nodes.trust().histories().refusedOtherWrite(nodes.all().indexOf(node));
    }

    @Override
    public void released(Node node, Resource resource) {
        released(node, resource, 0);
    }

    @Override
    public void released(Node node, Resource resource, int notified) {
        dispatch(node, resource, (subscriber, number) -> subscriber.released(number, notified));
    }

    @Override
    public void taken(Node node, Resource resource, Answer.Present grant) {
        dispatch(node, resource, (subscriber, number) -> subscriber.taken(number, grant));
    }

    @Override
    public void watching(Node node, Resource resource) {
        dispatch(node, resource, Subscriber::watching);
    }

    @Override
    public void observed(Node node, Evidence evidence) {
        nodes.checked(nodes.all().indexOf(node), evidence);
    }

    private void dispatch(Node node, Resource resource, ObjIntConsumer<Subscriber> message) {
        int number = nodes.all().indexOf(node);
        subscribers.getOrDefault(resource, List.of()).forEach(subscriber -> message.accept(subscriber, number));
    }
}
