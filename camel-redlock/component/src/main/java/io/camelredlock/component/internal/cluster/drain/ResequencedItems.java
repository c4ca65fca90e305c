// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.camelredlock.component.internal.support.camel.HiddenRouteOptions;
import io.camelredlock.component.internal.support.camel.ProtectedExchangeProperty;
import io.camelredlock.component.internal.support.camel.StatelessAdvice;
import io.camelredlock.component.internal.support.routes.RouteChannels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.camel.CamelExchangeException;
import org.apache.camel.Channel;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.Route;
import org.apache.camel.processor.Resequencer;
import org.apache.camel.processor.StreamResequencer;
import org.apache.camel.spi.CamelInternalProcessorAdvice;
import org.apache.camel.spi.InternalProcessor;
import org.apache.camel.support.service.ServiceHelper;
import org.jspecify.annotations.Nullable;

/**
 * Counts the items that one resequencer of a clustered route holds or sends, so that a drain or a stop waits for them.
 * Camel has no such counter, and drops those items at a stop, although their source may count them as done.
 * Thread-safe.
 *
 * <p>It counts what goes in and what comes out. A resequencer drops a duplicate without a sign, but keeps no item
 * beyond its timeout. So what is still missing after such a time of silence, and a margin, was a duplicate.
 */
public final class ResequencedItems {

    /** The threads of an item that has left the resequencer: the one that has sent it, and that of its last step. */
    private record Sent(Thread sender, Thread worker) {}

    private static final ProtectedExchangeProperty<Boolean> COUNTED =
            new ProtectedExchangeProperty<>("CamelRedlockResequenced");

    /**
     * The time that the resequencer's thread gets to send an overdue item. It begins when we first see one, because a
     * freeze of the JVM holds that thread up too.
     */
    private static final Duration MARGIN = Duration.ofSeconds(3);

    private final Route route;
    private final Processor resequencer;
    private final LongSupplier clock;

    @GuardedBy("this")
    private final Map<Exchange, Sent> running = new HashMap<>();

    @GuardedBy("this")
    private int held;

    @GuardedBy("this")
    private int entering;

    @GuardedBy("this")
    private long changedNanos;

    @GuardedBy("this")
    private @Nullable Long overdueSinceNanos;

    private ResequencedItems(Route route, Processor resequencer, LongSupplier clock) {
        this.route = route;
        this.resequencer = resequencer;
        this.clock = clock;
    }

    /**
     * Begins to count at each resequencer of the route. Call this once, before its consumer starts.
     *
     * @param completions counts an item from its last step to its last completion
     */
    static List<ResequencedItems> attachTo(
            Route route, CamelInternalProcessorAdvice<?> completions, LongSupplier clock) {
        List<ResequencedItems> counters = new ArrayList<>();
        Set<InternalProcessor> channels = RouteChannels.ofAllSteps(route);
        for (InternalProcessor entry : channels) {
            Processor step = ((Channel) entry).getNextProcessor();
            if (stepsBehind(step) instanceof InternalProcessor exit) {
                ResequencedItems items = new ResequencedItems(route, step, clock);
                entry.addAdvice(new Passage(_ -> items.enter(), items::leaveEntry));
                exit.addAdvice(new Passage(items::begin, items::end));
                exit.addAdvice(completions); // the later advice ends first, so one of the two always counts the item
                channels.forEach(channel -> channel.addAdvice(new Passage(items::noteWorker, _ -> {})));
                counters.add(items);
            }
        }
        return List.copyOf(counters);
    }

    /** Whether the resequencer of a clustered route has sent the exchange. An Error would end its only thread. */
    public static boolean hasSent(Exchange exchange) {
        return COUNTED.get(exchange) != null;
    }

    private static @Nullable Processor stepsBehind(@Nullable Processor step) {
        if (step instanceof Resequencer batch) {
            return batch.getProcessor();
        }
        return step instanceof StreamResequencer stream ? stream.getProcessor() : null;
    }

    private synchronized void enter() {
        entering++;
        change(1);
    }

    /** Camel refuses an invalid or old item with this exception. Any other failure may have come after it was in. */
    private synchronized void leaveEntry(Exchange item) {
        entering--;
        change(item.getException() instanceof CamelExchangeException ? -1 : 0);
    }

    private synchronized void change(int items) {
        held = Math.max(0, held + items);
        changedNanos = clock.getAsLong();
        overdueSinceNanos = null;
    }

    private synchronized void begin(Exchange item) {
        change(-1);
        COUNTED.setHidden(item, true);
        running.put(item, new Sent(Thread.currentThread(), Thread.currentThread()));
    }

    private synchronized void noteWorker(Exchange item) {
        running.computeIfPresent(item, (_, sent) -> new Sent(sent.sender(), Thread.currentThread()));
    }

    private synchronized void end(Exchange item) {
        running.remove(item);
        change(0);
    }

    /**
     * Counts the items that can still finish.
     *
     * @param waitsForStop whether a thread waits for the stop that asks
     */
    synchronized int count(Predicate<Thread> waitsForStop) {
        running.values().removeIf(sent -> !sent.sender().isAlive()); // it ends with the steps of its route
        int count = (int) running.values().stream()
                .filter(sent -> !waitsForStop.test(sent.worker()))
                .count();
        if (!ServiceHelper.isStarted(resequencer)
                || running.values().stream().map(Sent::sender).anyMatch(waitsForStop)) {
            return count;
        }
        writeOffDuplicates();
        return count + held;
    }

    @GuardedBy("this")
    private void writeOffDuplicates() {
        long now = clock.getAsLong();
        if (entering > 0
                || !running.isEmpty()
                || now - changedNanos <= longestStay().toNanos()) {
            return;
        }
        if (overdueSinceNanos == null) {
            overdueSinceNanos = now;
        } else if (now - overdueSinceNanos > MARGIN.toNanos()) {
            held = 0;
        }
    }

    private Duration longestStay() {
        return resequencer instanceof StreamResequencer stream
                ? HiddenRouteOptions.resequencerPause(route).plusMillis(stream.getTimeout())
                : Duration.ofMillis(((Resequencer) resequencer).getBatchTimeout());
    }

    /** Reports that an exchange enters and leaves some steps. */
    private record Passage(Consumer<Exchange> enters, Consumer<Exchange> leaves) implements StatelessAdvice {

        @Override
        public void enter(Exchange exchange) {
            enters.accept(exchange);
        }

        @Override
        public void leave(Exchange exchange) {
            leaves.accept(exchange);
        }
    }
}
