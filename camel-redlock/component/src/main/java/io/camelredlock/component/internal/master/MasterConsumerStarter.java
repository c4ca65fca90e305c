// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.master;

import io.camelredlock.component.internal.camel.EndpointInspector;
import io.camelredlock.component.internal.camel.PrivateFields;
import io.camelredlock.component.internal.camel.RouteNamespaces;
import io.camelredlock.component.internal.drain.MasterDelegate;
import io.camelredlock.component.internal.drain.MasterRouteShutdown;
import io.camelredlock.component.internal.outline.UnawaitedWork;
import io.camelredlock.core.LeaderElection;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.camel.CamelContext;
import org.apache.camel.Consumer;
import org.apache.camel.Endpoint;
import org.apache.camel.Route;
import org.apache.camel.RouteAware;
import org.apache.camel.StatefulService;
import org.apache.camel.support.ScheduledPollEndpoint;
import org.jspecify.annotations.Nullable;

/**
 * Decides when camel-master starts the consumer of one {@code master:} route. After each gain, camel-master schedules a
 * task that waits one second and then repeats, on an executor that it keeps in a private field. This executor takes
 * that place.
 *
 * <p>It skips the second after an orderly hand-over. It keeps it while the application may still be starting, and
 * whenever an earlier leader may not have released: the second is then a margin for that leader's last exchange. It
 * also keeps it for a cron schedule, for a route with {@link UnawaitedWork}, and if the namespace has other listeners,
 * which may use that second to prepare what the route needs.
 *
 * <p>It runs the task only within the term for which camel-master scheduled it, and repeats it only while the start
 * fails and the task has attempts left. After that, {@link MasterConsumerRetry} takes over. Its thread ends when no
 * task is left. The consumer still inherits the thread-local values that it would without {@code master:}.
 *
 * <p>If camel-master lacks one of the fields, it keeps its own executor. Thread-safe.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
public final class MasterConsumerStarter extends ScheduledThreadPoolExecutor {

    /**
     * The delay of camel-master that this class may skip. A release of Camel that waits for any other time has a reason
     * that we do not know.
     */
    private static final Duration KNOWN_DELAY = Duration.ofSeconds(1);

    /**
     * For how long after its start the application counts as still starting. It exceeds camel-master's delay of one
     * second, because Camel tells the application of its start a moment after it has told us.
     */
    private static final Duration STARTING = Duration.ofMillis(1_250);

    private final Consumer master;
    private final @Nullable Route route;
    private final Optional<MasterDelegate> delegate;
    private final CamelContext context;
    private final Supplier<Optional<LeaderElection>> election;
    private final BooleanSupplier onlyMastersListen;
    private final Runnable remindMaster;
    private volatile OptionalLong upSinceNanos = OptionalLong.empty();
    private volatile boolean isPastStart;

    private MasterConsumerStarter(
            Consumer master,
            ThreadFactory threads,
            Supplier<Optional<LeaderElection>> election,
            BooleanSupplier onlyMastersListen,
            Runnable remindMaster) {
        super(1, threads);
        this.master = master;
        this.route = master instanceof RouteAware aware ? aware.getRoute() : null;
        this.delegate =
                Optional.ofNullable(route).flatMap(MasterRouteShutdown::of).map(MasterRouteShutdown::delegate);
        this.context = master.getEndpoint().getCamelContext();
        this.election = election;
        this.onlyMastersListen = onlyMastersListen;
        this.remindMaster = remindMaster;
        setKeepAliveTime(200, TimeUnit.MILLISECONDS);
        allowCoreThreadTimeOut(true);
        setRemoveOnCancelPolicy(true);
    }

    /**
     * Replaces the executor of the consumer that owns the listener. camel-master adds that listener at each start of
     * the route, after it has created its executor and before it schedules anything. It shuts this one down in place of
     * its own.
     *
     * @param onlyMastersListen whether all listeners of the namespace belong to {@code master:} routes
     * @param remindMaster tells camel-master again whether this member leads
     * @return empty if the listener is not camel-master's, or if that release differs from the known ones
     */
    public static Optional<MasterConsumerStarter> install(
            Object listener,
            Supplier<Optional<LeaderElection>> election,
            BooleanSupplier onlyMastersListen,
            Runnable remindMaster) {
        if (RouteNamespaces.isMasterListener(listener)
                && MasterStartTask.isReadable()
                && PrivateFields.read(listener, "this$0", Consumer.class) instanceof Consumer master
                && PrivateFields.read(master, "leaderPool", ScheduledExecutorService.class)
                        instanceof ScheduledExecutorService original) {
            CamelContext context = master.getEndpoint().getCamelContext();
            ThreadFactory threads = new InheritingThreads(
                    task -> context.getExecutorServiceManager().newThread("Leadership", task));
            MasterConsumerStarter ours =
                    new MasterConsumerStarter(master, threads, election, onlyMastersListen, remindMaster);
            if (PrivateFields.write(master, "leaderPool", ScheduledExecutorService.class, ours)) {
                context.getExecutorServiceManager().shutdown(original);
                return Optional.of(ours);
            }
        }
        return Optional.empty();
    }

    /** Call this often. It notes for how long both the route and its context have been up. */
    public void followContext(long nowNanos) {
        OptionalLong since = upSinceNanos;
        boolean isUp = context.isStarted();
        isPastStart = isUp && since.isPresent() && nowNanos - since.getAsLong() >= STARTING.toNanos();
        if (isUp != since.isPresent()) {
            upSinceNanos = isUp ? OptionalLong.of(nowNanos) : OptionalLong.empty();
        }
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long delay, long period, TimeUnit unit) {
        Attempts attempts = new Attempts(task, token());
        boolean skipsDelay = unit.toNanos(delay) == KNOWN_DELAY.toNanos()
                && isPastStart
                && onlyMastersListen.getAsBoolean()
                && !followsCalendar(master.getEndpoint())
                && (route == null || !UnawaitedWork.isShownBy(route))
                && followsRelease(attempts.term);
        ScheduledFuture<?> scheduled = super.scheduleWithFixedDelay(attempts, skipsDelay ? 0 : delay, period, unit);
        attempts.schedule.complete(scheduled);
        return scheduled;
    }

    /**
     * Whether the consumer follows a cron schedule, or has another scheduler of its own, and so keeps the delay. Quartz
     * fires a new trigger for the whole of the present second, and the clocks of two members differ. So a schedule that
     * started at once would repeat the last firing of the earlier leader.
     */
    private static boolean followsCalendar(Endpoint endpoint) {
        return EndpointInspector.isOf(endpoint, "quartz", "cron")
                || (EndpointInspector.sourceOf(endpoint) instanceof ScheduledPollEndpoint poller
                        && poller.getScheduler() != null
                        && !"none".equals(poller.getScheduler()));
    }

    /**
     * Returns the fencing token that identifies the present term. It stays while the term drains, because a drain may
     * be called off without a word to camel-master.
     */
    private OptionalLong token() {
        return election.get().map(LeaderElection::heldFencingToken).orElse(OptionalLong.empty());
    }

    private boolean followsRelease(OptionalLong term) {
        return election.get()
                .filter(known -> term.isPresent() && known.followsRelease(term.getAsLong()))
                .isPresent();
    }

    /** Call this before camel-master hears of the leadership. */
    public void beforeEvent(boolean leads) {
        delegate.ifPresent(known -> known.beforeEvent(leads));
    }

    /**
     * Also waits briefly for a start that is under way. camel-master calls this right before it stops its delegate,
     * whoever stops the consumer of the route.
     */
    @Override
    public void shutdown() {
        super.shutdown();
        delegate.ifPresent(MasterDelegate::awaitStart);
    }

    /** The runs of one task of camel-master. Confined to the executor's thread. */
    private final class Attempts implements Runnable {

        private final Runnable run;
        private final OptionalLong term;
        private final CompletableFuture<Future<?>> schedule = new CompletableFuture<>();
        private Optional<MasterStartTask> task = Optional.empty();

        Attempts(Runnable run, OptionalLong term) {
            this.run = run;
            this.term = term;
        }

        @Override
        public void run() {
            boolean repeats = false;
            try {
                BooleanSupplier attempt = () -> isDue() && fails();
                repeats = delegate.isPresent() ? delegate.get().start(attempt) : attempt.getAsBoolean();
            } finally {
                if (!repeats) {
                    schedule.join().cancel(false);
                    task.ifPresent(MasterStartTask::end);
                }
            }
            if (!isInTerm() || !election.get().orElseThrow().isLeader()) {
                // A new term needs a task of its own, and camel-master ignores a loss until it has created the
                // consumer.
                remindMaster.run();
            }
        }

        private boolean isInTerm() {
            return term.isPresent() && term.equals(token());
        }

        private boolean isDue() {
            boolean isUp = MasterDelegate.of(master) instanceof StatefulService consumer && !consumer.isStopped();
            return isInTerm()
                    && !isUp
                    && task.map(MasterStartTask::hasAttemptsLeft).orElse(true);
        }

        private boolean fails() {
            try {
                delegate.ifPresent(MasterDelegate::startForgottenSteps);
                QuartzStart.awaitFor(master.getEndpoint());
                run.run();
            } finally {
                task = MasterStartTask.takeFromRegistry(context, MasterConsumerStarter.this);
            }
            return task.filter(MasterStartTask::hasFailed).isPresent();
        }
    }
}
