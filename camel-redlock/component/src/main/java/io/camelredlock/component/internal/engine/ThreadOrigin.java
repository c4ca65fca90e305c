// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.engine;

import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.camel.CamelContext;
import org.apache.camel.ServiceStatus;
import org.apache.camel.support.LifecycleStrategySupport;
import org.jspecify.annotations.Nullable;

/**
 * Lets our threads inherit from the thread that first started the context. They start on demand, and would otherwise
 * keep the {@link InheritableThreadLocal} values of whichever caller needed one, such as Spring Security's user. Thread-safe.
 *
 * <p>The origin is fixed at the first start, because a request may restart the context. An engine can open earlier, and
 * its threads then inherit from the thread that sets the context up. If we first meet a context that already runs, we
 * may be in a request, so our threads inherit nothing. All threads of an engine need the origin, even those that run no
 * code of the application, because they make others start, such as those of Spring's scheduler.
 */
public final class ThreadOrigin extends LifecycleStrategySupport {

    private final CamelContext context;
    private volatile @Nullable ThreadParent parent;

    /** The id of the thread that sets the context up, or -1. Unlike the thread, it may be part of a native image. */
    private volatile long setUpThread;

    /** The id of the thread that first started the context, or -1 before that start and after the first stop. */
    private volatile long startThread = -1;

    private volatile boolean isFixed;

    private ThreadOrigin(CamelContext context) {
        this.context = context;
        ServiceStatus status = context.getStatus();
        isFixed = status.isStarted() || status.isSuspending() || status.isSuspended() || status.isStopping();
        // While the context starts, its first routes may already serve requests.
        boolean mayBeRequest =
                isFixed || (status.isStarting() && !context.getRouteController().isStartingRoutes());
        setUpThread = mayBeRequest ? -1 : Thread.currentThread().getId();
    }

    /** Call this as early as you can, so that the origin sees the start of the context. */
    public static synchronized ThreadOrigin of(CamelContext context) {
        ThreadOrigin known = context.getCamelContextExtension().getContextPlugin(ThreadOrigin.class);
        if (known == null) {
            known = new ThreadOrigin(context);
            context.getCamelContextExtension().addContextPlugin(ThreadOrigin.class, known);
            context.addLifecycleStrategy(known);
            if (context.getStatus().isStarting()) {
                known.followSetUp();
            }
        }
        return known;
    }

    @Override
    public void onContextStarting(CamelContext starting) {
        fixAtCurrentThread();
    }

    /** For a context that we first met during its start. */
    @Override
    public void onContextStarted(CamelContext started) {
        fixAtCurrentThread();
        setUpThread = -1;
    }

    /** If we met the context too late for both events, its restart must not count as the first start. */
    @Override
    public synchronized void onContextStopping(CamelContext stopping) {
        isFixed |= !stopping.isStopped();
        if (isFixed) {
            setUpThread = -1;
            startThread = -1;
        }
    }

    private synchronized void fixAtCurrentThread() {
        if (!isFixed) {
            isFixed = true;
            startThread = Thread.currentThread().getId();
            setUpThread = startThread;
            parent = ThreadParent.likeCurrentThread();
        }
    }

    /** Runs the work of another listener of the start's end, which Camel may call after ours. */
    public void finishStart(Runnable work) {
        long before = setUpThread;
        if (startThread == Thread.currentThread().getId()) {
            setUpThread = startThread;
        }
        try {
            work.run();
        } finally {
            setUpThread = before;
        }
    }

    /** Takes the present values of the thread that sets the context up, if that is the caller. */
    synchronized void followSetUp() {
        if (!isFixed && setUpThread == Thread.currentThread().getId()) {
            parent = ThreadParent.likeCurrentThread();
        }
    }

    private ThreadParent parent() {
        ThreadParent known = parent;
        return known != null ? known : parentWithoutValues();
    }

    private synchronized ThreadParent parentWithoutValues() {
        ThreadParent known = Objects.requireNonNullElseGet(parent, ThreadParent::withoutValues);
        parent = known;
        return known;
    }

    /** Returns a factory of threads that Camel names and that inherit from the origin. */
    public ThreadFactory threadsNamed(String name) {
        return around(task -> context.getExecutorServiceManager().newThread(name, task));
    }

    ThreadFactory around(ThreadFactory factory) {
        return new OriginThreadFactory(factory, this::parent, this::isInFirstStart);
    }

    private boolean isInFirstStart() {
        return setUpThread == Thread.currentThread().getId()
                && (isFixed || context.getStatus().isStarting());
    }

    /**
     * Returns the pool that {@code ofCamel} asks Camel for, with threads that inherit from the origin. Only a listener
     * reaches the factory of a pool that is virtual, or that tracing wraps. Camel keeps each listener until it stops, so ours acts once.
     */
    <P> P pool(Supplier<P> ofCamel) {
        AtomicReference<@Nullable Thread> asking = new AtomicReference<>(Thread.currentThread());
        context.getExecutorServiceManager()
                .addThreadFactoryListener((source, factory) ->
                        asking.compareAndSet(Thread.currentThread(), null) ? around(factory) : factory);
        try {
            return ofCamel.get();
        } catch (ClassCastException expectsCamelsFactory) {
            // The application's ThreadPoolFactory reads the pool's name from the factory of threads.
            P pool = ofCamel.get();
            if (pool instanceof ThreadPoolExecutor plain) {
                plain.setThreadFactory(around(plain.getThreadFactory()));
            }
            return pool;
        } finally {
            asking.set(null);
        }
    }
}
