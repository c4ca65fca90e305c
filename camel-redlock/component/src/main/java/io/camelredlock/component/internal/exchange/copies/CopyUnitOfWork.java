// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.copies;

import io.camelredlock.component.internal.exchange.transaction.OrderedCompletion;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.spi.Synchronization;
import org.apache.camel.spi.SynchronizationRouteAware;
import org.apache.camel.spi.SynchronizationVetoable;
import org.apache.camel.spi.UnitOfWork;
import org.apache.camel.support.SynchronizationAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Stands for a shared unit of work in a copy that runs beside its original: one of the {@link ParallelParts}, or a
 * {@link LateCopy}. The original may end first, and would then release the copy's leases in mid-work, or never. So from
 * its first lease on, the copy keeps its completions here until it ends. This class passes all other calls on,
 * whichever a release of Camel has. Thread-safe.
 *
 * <p>Camel tells a unit of work when a route begins and ends: with pushRoute and popRoute for a part, and with
 * beforeRoute and afterRoute for a late copy. This stand-in arrives only in the middle, so it counts:
 *
 * <pre>
 * the copy begins route A                    not seen
 * a step of A calls route B, which locks     the stand-in arrives
 * B ends                                     ignored, because the step of A is open
 * an error handler of A calls route C        begin and end cancel out
 * A ends                                     outside all steps, and without a begin: the copy has ended
 * </pre>
 */
public final class CopyUnitOfWork implements InvocationHandler {

    /** Takes the completions when the copy has ended. */
    interface Receiver {
        void copyEnded(Exchange copy, UnitOfWork shared, List<Synchronization> completions);
    }

    /** A completion that no stand-in keeps or passes on. */
    static final Synchronization IGNORED = new SynchronizationAdapter();

    private final Exchange copy;
    private final Receiver receiver;

    /** True for a late copy, and false for a part. It chooses the pair of calls that this class counts. */
    private final boolean endsWithRoute;

    private final Queue<Synchronization> completions = new ConcurrentLinkedQueue<>();
    private final AtomicInteger openRoutes = new AtomicInteger();
    private volatile UnitOfWork shared;
    private volatile @Nullable UnitOfWork unit;
    private volatile boolean inStep;
    private volatile boolean ended;
    private volatile boolean isOfSequentialParts;

    public CopyUnitOfWork(Exchange copy, Receiver receiver, boolean endsWithRoute) {
        this.copy = copy;
        this.receiver = receiver;
        this.endsWithRoute = endsWithRoute;
        this.shared = Objects.requireNonNull(copy.getUnitOfWork());
    }

    /** Returns a stand-in that keeps no completions, and only lets several threads send to queues at once. */
    public static UnitOfWork forSeveralThreads(Exchange whole) {
        CopyUnitOfWork standIn = new CopyUnitOfWork(whole, (_, _, _) -> {}, false);
        standIn.ended = true;
        return standIn.unit();
    }

    /** Returns such a stand-in for {@link SharedSends}, which a {@link UnitReference} takes for the unit behind it. */
    public static UnitOfWork forSequentialParts(Exchange whole) {
        UnitOfWork unit = forSeveralThreads(whole);
        ((CopyUnitOfWork) Proxy.getInvocationHandler(unit)).isOfSequentialParts = true;
        return unit;
    }

    static UnitOfWork behindSequentialParts(UnitOfWork unit) {
        return unit instanceof Proxy
                        && Proxy.getInvocationHandler(unit) instanceof CopyUnitOfWork standIn
                        && standIn.isOfSequentialParts
                ? standIn.shared
                : unit;
    }

    /** Returns the unit of work that Camel has created. */
    public static UnitOfWork behind(UnitOfWork unit) {
        return unit instanceof Proxy && Proxy.getInvocationHandler(unit) instanceof CopyUnitOfWork standIn
                ? behind(standIn.shared)
                : unit;
    }

    /** Whether both are the same unit of work, or stand for it. */
    public static boolean isSameUnit(@Nullable UnitOfWork one, @Nullable UnitOfWork other) {
        return one != null && other != null && behind(one).equals(behind(other));
    }

    /** Adds completions to a unit of work, but not while a send of another copy iterates over them. */
    static void addAll(UnitOfWork unit, List<Synchronization> completions) {
        synchronized (behind(unit)) {
            completions.forEach(unit::addSynchronization);
        }
    }

    public Receiver receiver() {
        return receiver;
    }

    public boolean isOf(Exchange exchange) {
        return copy.getExchangeId().equals(exchange.getExchangeId());
    }

    public boolean isRunningFor(Receiver whole) {
        return !ended && receiver.equals(whole);
    }

    public boolean isRunningIn(@Nullable UnitOfWork other) {
        return !ended && isSameUnit(shared, other);
    }

    public synchronized UnitOfWork unit() {
        UnitOfWork made = unit;
        if (made == null) {
            made = (UnitOfWork)
                    Proxy.newProxyInstance(UnitOfWork.class.getClassLoader(), new Class<?>[] {UnitOfWork.class}, this);
            unit = made;
        }
        return made;
    }

    /** Notes that a step begins. Pass the result to {@link #leaveStep}. */
    public boolean enterStep() {
        boolean isNested = inStep;
        inStep = true;
        return isNested;
    }

    public synchronized void leaveStep(Exchange exchange, boolean isNested) {
        if (unit != null) { // A copy of the copy may have taken the lease.
            exchange.getExchangeExtension().setUnitOfWork(unit);
        }
        inStep = isNested;
    }

    /** Gives the copy this stand-in while one of its steps is open. */
    public void installInStep() {
        adopt(List.of());
    }

    /** Keeps these completions and all later ones. Returns false outside a step, where the end might be missed. */
    synchronized boolean adopt(List<Synchronization> more) {
        if (inStep) {
            copy.getExchangeExtension().setUnitOfWork(unit());
            completions.addAll(more);
        }
        return inStep;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        if (name.startsWith("handoverSynchronization")) { // Camel 4.24 takes null for an unknown result
            handOver((Exchange) arguments[0], arguments.length > 1 ? arguments[1] : null);
            return null;
        } else if (name.equals("addSynchronization") && arguments[0] == IGNORED) {
            return null;
        } else if (name.equals("addSynchronization") && !ended) {
            return completions.add((Synchronization) arguments[0]);
        } else if ((name.equals("containsSynchronization") && completions.contains(arguments[0]))
                || (name.equals("equals") && proxy == arguments[0])) {
            return true;
        }
        if (!ended) {
            before(name, arguments);
        }
        try {
            return method.invoke(shared, arguments);
        } catch (InvocationTargetException failed) {
            throw failed.getTargetException();
        } finally {
            if (!ended && endsWithRoute && name.equals("afterRoute") && arguments[0] == copy) {
                leaveRoute();
            }
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void before(String name, Object[] arguments) {
        switch (name) {
            case "removeSynchronization" -> completions.remove(arguments[0]);
            case "beforeRoute" ->
                routeAware().forEach(each -> each.onBeforeRoute((Route) arguments[1], (Exchange) arguments[0]));
            case "afterRoute" ->
                routeAware().forEach(each -> each.onAfterRoute((Route) arguments[1], (Exchange) arguments[0]));
            default -> {}
        }
        if (endsWithRoute ? name.equals("beforeRoute") && arguments[0] == copy : name.equals("pushRoute")) {
            openRoutes.incrementAndGet();
        } else if (!endsWithRoute && name.equals("popRoute")) {
            leaveRoute();
        }
    }

    private List<SynchronizationRouteAware> routeAware() {
        return completions.stream()
                .map(Synchronization::getRouteSynchronization)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Moves the completions to a queued exchange as Camel does, but lets that of a {@link QueueFollower} stay. */
    @SuppressWarnings("unchecked") // UnitOfWork declares this type.
    private void handOver(Exchange queued, @Nullable Object filter) {
        Predicate<Synchronization> moves = completion -> !tellListener(completion, queued)
                && (filter == null || ((Predicate<Synchronization>) filter).test(completion));
        for (Synchronization completion : List.copyOf(completions)) {
            boolean stays = completion instanceof SynchronizationVetoable veto && !veto.allowHandover();
            if (!stays && moves.test(completion) && completions.remove(completion)) {
                queued.getExchangeExtension().addOnCompletion(completion);
                if (completion instanceof SynchronizationVetoable moved) {
                    moved.beforeHandover(queued);
                }
            }
        }
        synchronized (behind(shared)) {
            shared.handoverSynchronization(queued, moves);
        }
    }

    private static boolean tellListener(Synchronization completion, Exchange queued) {
        if (completion instanceof QueueFollower.Completion listener) {
            listener.sent(queued);
        }
        return completion instanceof QueueFollower.Completion;
    }

    private void leaveRoute() {
        if (openRoutes.getAndUpdate(count -> Math.max(0, count - 1)) > 0 || inStep) {
            return;
        }
        ended = true;
        if (endsWithRoute) {
            shared = behind(shared); // Copies of copies would build an endless chain.
        }
        copy.getExchangeExtension().setUnitOfWork(shared);
        List<Synchronization> own = List.copyOf(completions);
        completions.clear();
        for (Synchronization completion : own) {
            if (completion instanceof OrderedCompletion ours) {
                ours.afterCopy(copy);
            }
        }
        receiver.copyEnded(copy, shared, own);
    }
}
