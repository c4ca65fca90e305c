// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.Node;
import io.camelredlock.core.spi.NodeListener;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes a node's answers and notifications to the engine, one callback at a time. It catches what a callback throws,
 * which would otherwise break off the loop of the node's thread. Thread-safe.
 */
public final class EngineNotifier {

    private static final Logger LOG = LoggerFactory.getLogger(EngineNotifier.class);
    private static final Pattern MESSAGE = Pattern.compile("released ([1-9]\\d{0,5})|taken (\\d{1,15}) (.*)");

    private final String name;
    private @Nullable Node node;
    private @Nullable NodeListener listener;
    private boolean hasThrown;

    public EngineNotifier(String name) {
        this.name = name;
    }

    synchronized void listen(Node source, NodeListener newListener) {
        node = source;
        listener = newListener;
    }

    synchronized void answer(Call call, Answer answer) {
        try {
            call.answer(answer);
        } catch (RuntimeException | Error thrown) {
            report(thrown);
        }
    }

    synchronized void available() {
        notifyListener(engine -> engine.available(node()));
    }

    synchronized void refusing() {
        notifyListener(engine -> engine.refusing(node()));
    }

    synchronized void observed(Evidence evidence) {
        notifyListener(engine -> engine.observed(node(), evidence));
    }

    /**
     * Passes on a message from the channel of a resource; see {@code release.lua}. An unknown message counts as a
     * release.
     */
    synchronized void published(Resource resource, String message) {
        if (!message.equals("counting")) {
            notifyListener(engine -> dispatch(engine, resource, MESSAGE.matcher(message)));
        }
    }

    private void dispatch(NodeListener engine, Resource resource, Matcher parts) {
        if (!parts.matches()) {
            engine.released(node(), resource);
        } else if (parts.group(1) != null) {
            engine.released(node(), resource, Integer.parseInt(parts.group(1)));
        } else {
            engine.taken(node(), resource, new Answer.Present(parts.group(3), Long.parseLong(parts.group(2))));
        }
    }

    synchronized void watching(Resource resource) {
        notifyListener(engine -> engine.watching(node(), resource));
    }

    private void notifyListener(Consumer<NodeListener> callback) {
        try {
            callback.accept(Objects.requireNonNull(listener, "not started"));
        } catch (RuntimeException | Error thrown) {
            report(thrown);
        }
    }

    private Node node() {
        return Objects.requireNonNull(node, "not started");
    }

    /** Logs once, because a callback that fails on every answer would fill the log. */
    private void report(Throwable thrown) {
        if (!hasThrown) {
            hasThrown = true;
            LOG.error(
                    "A callback of node {} failed; the node continues, and further failures are not logged",
                    name,
                    thrown);
        }
    }
}
