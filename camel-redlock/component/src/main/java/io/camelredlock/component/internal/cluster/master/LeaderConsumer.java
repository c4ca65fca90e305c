// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.master;

import io.camelredlock.component.internal.cluster.drain.MasterDelegate;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.camel.Consumer;
import org.apache.camel.Endpoint;
import org.apache.camel.Processor;
import org.apache.camel.ShutdownRunningTask;
import org.apache.camel.StartupListener;
import org.apache.camel.StatefulService;
import org.apache.camel.cluster.CamelClusterService;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.component.master.MasterConsumer;
import org.apache.camel.component.master.MasterEndpoint;
import org.apache.camel.resume.ResumeAware;
import org.apache.camel.resume.ResumeStrategy;
import org.apache.camel.spi.ShutdownAware;
import org.apache.camel.support.resume.AdapterHelper;
import org.apache.camel.support.service.ServiceHelper;
import org.apache.camel.util.URISupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The consumer of a {@code master:} route. It runs the real consumer, its delegate, while this member leads. It extends
 * camel-master's consumer only for the applications that ask that for {@code isMaster()}, and uses none of its life
 * cycle, which differs between releases. It is public because JMX calls that method. Thread-safe.
 *
 * <p>A term begins with the news of a gain, and ends with that of a loss or with the stop of the route. One thread
 * makes all attempts to start a delegate. The end of a term stops the delegate and the steps. It never waits for a
 * login: an attempt that outlasts its term does both itself, because some consumers work off a backlog in their start.
 * A delegate gets {@link LentSteps}, so a failed start, an early stop or a late login leaves the steps alone.
 */
public final class LeaderConsumer extends MasterConsumer implements MasterDelegate, ShutdownAware {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderConsumer.class);

    private final MasterEndpoint master;
    private final CamelClusterService service;
    private final Endpoint source;
    private final StartDelay delay;
    private final ScheduledThreadPoolExecutor attempts;

    private volatile BooleanSupplier takesWork = () -> false;
    private volatile BooleanSupplier mayStartAtOnce = () -> false;
    private volatile @Nullable CamelClusterView view;
    private volatile @Nullable Consumer delegate;
    private volatile @Nullable Consumer connected;

    /** A term and an attempt begin and end under the monitor, which nobody holds during a call that may block. */
    private volatile @Nullable Term term;

    private volatile CountDownLatch endOfAttempt = new CountDownLatch(0);

    /** The monitor guards the next attempt, and only the thread of the attempts counts their failures. */
    private static final class Term {
        private Future<?> nextAttempt = CompletableFuture.completedFuture(null);
        private int failures;
        private volatile @Nullable Throwable failure;
    }

    LeaderConsumer(MasterEndpoint master, Processor steps) {
        super(master, steps, master.getComponent().getService());
        this.master = master;
        this.service = master.getComponent().getService();
        this.source = master.getEndpoint();
        this.delay = new StartDelay(master);
        this.attempts = new ScheduledThreadPoolExecutor(1, this::newThread);
        attempts.setKeepAliveTime(200, TimeUnit.MILLISECONDS);
        attempts.allowCoreThreadTimeOut(true);
        attempts.setRemoveOnCancelPolicy(true);
    }

    private Thread newThread(Runnable task) {
        return master.getCamelContext().getExecutorServiceManager().newThread("Leadership", task);
    }

    @Override
    protected void doInit() {
        ServiceHelper.initService(getProcessor());
    }

    @Override
    protected void doStart() throws Exception {
        // Only now, so that the delegate inherits the thread-local values that it would without master:.
        attempts.setThreadFactory(new InheritingThreads(this::newThread));
        ServiceHelper.startService(getProcessor());
        CamelClusterView joined = service.getView(master.getNamespace());
        view = joined;
        joined.addEventListener(this);
    }

    /** Leaves the view before the delegate stops, because that may hang. The drain of the view waits for it. */
    @Override
    protected void doStop() throws Exception {
        boolean isLeftToAttempt = endTerm();
        ServiceHelper.stopService(getProcessor());
        CamelClusterView left = view;
        if (left != null) {
            left.removeEventListener(this);
            service.releaseView(left);
            view = null;
        }
        if (!isLeftToAttempt) {
            stopDelegate();
        }
        ServiceHelper.stopService(source);
    }

    @Override
    protected void doSuspend() {
        ServiceHelper.suspendService(connected);
    }

    @Override
    protected void doResume() {
        ServiceHelper.resumeService(connected);
    }

    @Override
    public void leadershipChanged(boolean leads) {
        if (leads) {
            beginTerm(delay.beforeFirstAttempt(getRoute(), mayStartAtOnce));
        } else if (term != null && !endTerm()) {
            stopWork();
            LOG.info("This member no longer leads '{}', and has stopped consuming {}", master.getNamespace(), source);
        }
    }

    /** An early stop that is still under way waits for its exchanges, so those must fail first. */
    private void stopWork() {
        if (delegate instanceof StatefulService known && known.isStopping()) {
            ServiceHelper.stopService(getProcessor());
        }
        stopDelegate();
        ServiceHelper.stopService(getProcessor(), source);
    }

    private synchronized void beginTerm(long delayMillis) {
        if (term == null && isRunAllowed()) {
            Term begun = new Term();
            term = begun;
            schedule(begun, delayMillis);
        }
    }

    /** Returns whether an attempt is under way, which will stop its delegate. */
    private synchronized boolean endTerm() {
        Optional.ofNullable(term).ifPresent(ended -> ended.nextAttempt.cancel(false));
        term = null;
        return isConnecting();
    }

    @Override
    public synchronized void follow(long nowNanos) {
        delay.follow(nowNanos);
        Term present = term;
        Consumer last = delegate;
        if (present != null && present.nextAttempt.isDone() && isDisconnected() && isWanted()) {
            boolean wasClosed = last == null
                    || routeShutdown()
                            .filter(stop -> stop.earlyStop().hasClosed(last))
                            .isPresent();
            schedule(present, wasClosed ? 0 : delay.afterFailures(1));
        }
    }

    private synchronized void schedule(Term own, long delayMillis) {
        if (own == term) {
            own.nextAttempt = attempts.schedule(() -> attempt(own), delayMillis, TimeUnit.MILLISECONDS);
        }
    }

    /** It shows that it is connecting before it looks for a drain, so one of the two always sees the other. */
    private void attempt(Term own) {
        synchronized (this) {
            if (own != term) {
                return;
            }
            endOfAttempt = new CountDownLatch(1);
        }
        try {
            if (isWanted() && isDisconnected()) {
                connect(own);
            }
        } catch (Exception | Error failure) {
            retry(own, failure);
        } finally {
            endAttempt(own);
        }
    }

    private boolean isWanted() {
        return takesWork.getAsBoolean()
                && isStarted()
                && routeShutdown().filter(MasterRouteShutdown::isClosing).isEmpty();
    }

    private void connect(Term own) throws Exception {
        stopDelegate(); // shuts down one that has stopped amid the term
        QuartzStart.awaitFor(master);
        Consumer created = create(own);
        delegate = created;
        for (Object part : new Object[] {getProcessor(), source, created}) {
            if (own != term) {
                return;
            }
            ServiceHelper.startService(part);
        }
        if (created instanceof StartupListener waiting) { // a context that is resuming might never call it
            waiting.onCamelContextStarted(master.getCamelContext(), true);
        }
        connected = created;
        own.failures = 0;
        own.failure = null;
        LOG.info("This member leads '{}', and has started the consumer of {}", master.getNamespace(), source);
        if (isSuspended()) {
            doSuspend();
        }
        routeShutdown().ifPresent(MasterRouteShutdown::delegateStarted);
    }

    /** Creates a delegate, and gives it the route's resume strategy and the news that the context has started. */
    @SuppressWarnings("unchecked")
    private Consumer create(Term own) throws Exception {
        Consumer created =
                source.createConsumer(LentSteps.to(source, getProcessor(), () -> own != term && isRunAllowed()));
        ResumeStrategy position = getResumeStrategy();
        if (position != null && created instanceof ResumeAware<?> resuming) {
            position.setAdapter(AdapterHelper.eval(master.getCamelContext(), resuming, position));
            ((ResumeAware<ResumeStrategy>) resuming).setResumeStrategy(position);
        }
        return created;
    }

    private void retry(Term own, Throwable failure) {
        long pause = delay.afterFailures(++own.failures);
        own.failure = failure;
        stopDelegate();
        schedule(own, pause);
        handleException(
                "The consumer of " + source + " failed to start, so its route does no work. While this member leads,"
                        + " it tries again in " + pause + " ms. The cause is "
                        + URISupport.sanitizeUri(failure.toString()),
                failure);
    }

    /** After a stop of the route it spares the steps and the endpoint, because the route may have started again. */
    private void endAttempt(Term own) {
        synchronized (this) {
            if (own == term) {
                endOfAttempt.countDown();
                return;
            }
        }
        try {
            if (isRunAllowed()) {
                stopWork();
            } else {
                stopDelegate();
            }
        } finally {
            endOfAttempt.countDown();
        }
    }

    private void stopDelegate() {
        Consumer ended = delegate;
        try {
            ServiceHelper.stopAndShutdownService(ended);
        } catch (RuntimeException failed) {
            LOG.warn("Cannot stop the consumer of {}. Restart this member if it goes on consuming", source, failed);
        }
        synchronized (this) {
            if (Objects.equals(delegate, ended)) {
                delegate = null;
                connected = null;
            }
        }
    }

    private Optional<MasterRouteShutdown> routeShutdown() {
        return Optional.ofNullable(getRoute()).flatMap(MasterRouteShutdown::of);
    }

    @Override
    public void join(BooleanSupplier takesWork, BooleanSupplier mayStartAtOnce) {
        this.takesWork = takesWork;
        this.mayStartAtOnce = mayStartAtOnce;
    }

    @Override
    public void awaitConnection(long nanos) {
        try {
            endOfAttempt.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException timeoutOfCamel) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean isMaster() {
        CamelClusterView joined = view;
        return joined != null && joined.getLocalMember().isLeader();
    }

    @Override
    public @Nullable CamelClusterView view() {
        return view;
    }

    @Override
    public @Nullable Consumer delegate() {
        return delegate;
    }

    @Override
    public @Nullable Consumer connectedDelegate() {
        return connected;
    }

    @Override
    public boolean isConnecting() {
        return endOfAttempt.getCount() > 0;
    }

    @Override
    public @Nullable Throwable startFailure() {
        Term present = term;
        return present == null ? null : present.failure;
    }

    /** {@link MasterRouteShutdown} closes the input, and counts the work. */
    @Override
    public boolean deferShutdown(ShutdownRunningTask task) {
        return routeShutdown().isPresent();
    }

    @Override
    public int getPendingExchangesSize() {
        return 0;
    }

    @Override
    public void prepareShutdown(boolean suspendOnly, boolean forced) {}
}
