// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.drill;

import static io.camelredlock.testkit.internal.drill.DrilledMethod.STARTER;
import static java.util.Objects.requireNonNull;

import io.camelredlock.core.recipes.JobRun;
import io.camelredlock.testkit.internal.drill.ProbeLine.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Reports the calls of the drilled method in a member, and holds one on request. It adds two advices to the proxies
 * that the bean has. The outer one lies just outside the lock, and sees how a call ends. The inner one lies next to the
 * body, inside the method's own transaction. It holds the call before the first commit within the body, or else at the
 * body's end. Thread-safe.
 */
final class CallProbe {

    static final String HOLD = "hold";
    static final String GO = "go";

    /** Followed by a tick, after which the member skips the job's firings, or by 0 to end that. */
    static final String LAST_TICK = "last tick ";

    private static final String BEFORE_COMMIT = "before its commit";
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration HEAD_START = Duration.ofSeconds(5);
    private static final long EARLY_FIRING_MILLIS = 20;

    private final DrilledMethod method;
    private final AtomicLong ids = new AtomicLong();
    private final ThreadLocal<Long> currentCall = ThreadLocal.withInitial(() -> 0L);
    private final AtomicBoolean holdsNext = new AtomicBoolean();
    private final AtomicLong goes = new AtomicLong();
    private volatile long lastTick;
    private volatile long lastFiring;
    private volatile long lostCall;

    CallProbe(DrilledMethod method) {
        this.method = method;
    }

    void obey(String command) {
        if (command.startsWith(LAST_TICK)) {
            lastTick = Long.parseLong(command.substring(LAST_TICK.length()));
        } else if (command.equals(HOLD)) {
            holdsNext.set(true);
        } else {
            holdsNext.set(false);
            goes.incrementAndGet();
        }
    }

    /**
     * Returns whether the bean has the method behind a lock. A job's proxy wraps that of the transaction, so there may
     * be several.
     */
    boolean attachTo(Object bean) {
        List<Advised> proxies = new ArrayList<>();
        Object target = bean;
        for (; target instanceof Advised proxy; target = AopProxyUtils.getSingletonTarget(proxy)) {
            proxies.add(proxy);
        }
        if (!method.bean().isInstance(target)) {
            return false;
        }
        for (Advised proxy : proxies) {
            Advisor[] advisors = proxy.getAdvisors();
            for (int i = 0; i < advisors.length; i++) {
                if (advisors[i].getAdvice().getClass().getName().startsWith(STARTER + "internal.")) {
                    proxy.addAdvice(i, ofMethod(this::outsideLock));
                    proxies.getLast().addAdvice(ofMethod(this::aroundBody));
                    return true;
                }
            }
        }
        return false;
    }

    private MethodInterceptor ofMethod(MethodInterceptor advice) {
        return call -> method.is(call.getMethod()) ? advice.invoke(call) : call.proceed();
    }

    private @Nullable Object outsideLock(MethodInvocation call) throws Throwable {
        if (method.isJob() && tick().isEmpty() && skipsFiring()) {
            return null;
        }
        long enclosing = currentCall.get();
        currentCall.set(ids.incrementAndGet());
        report(Kind.CALLED);
        try {
            Object result = call.proceed();
            report(Kind.RETURNED);
            return result;
        } catch (Throwable thrown) {
            report(Kind.THREW, thrown.getClass().getSimpleName());
            throw thrown;
        } finally {
            if (currentCall.get() == lostCall) {
                letOtherMemberRepeat();
            }
            currentCall.set(enclosing);
        }
    }

    /**
     * Keeps the scheduler's thread. Its next task is the latest tick that fell due during the hold, which would take
     * the place of a repeat.
     */
    private void letOtherMemberRepeat() {
        long start = System.nanoTime();
        while (lastTick > 0 && System.nanoTime() - start < HEAD_START.toNanos()) {
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    /** A member that has fired the held tick stands by to repeat it. Any later firing would take that tick's place. */
    private boolean skipsFiring() {
        long last = lastTick;
        if (last > 0 && lastFiring >= last - EARLY_FIRING_MILLIS) {
            return true;
        }
        lastFiring = System.currentTimeMillis();
        return false;
    }

    private @Nullable Object aroundBody(MethodInvocation call) throws Throwable {
        Optional<?> tick = tick();
        if (tick.isEmpty() && !method.isLocked()) {
            return call.proceed(); // The application's own call of a job has no lock.
        }
        List<String> details = new ArrayList<>(List.of("0"));
        if (tick.isPresent()) {
            details.set(0, Long.toString(((Instant) ask(tick.get(), "time")).toEpochMilli()));
            details.add(ask(tick.get(), "job").toString());
        }
        if (method.isLocked()) {
            Map<?, ?> tokens = (Map<?, ?>) ask(askStarter("internal.lock.LocksOfCall", "current"), "tokens");
            tokens.keySet().forEach(name -> details.add(name.toString()));
        }
        report(Kind.ENTERED, details.toArray(String[]::new));
        // A call that began before the drill's request may have committed already, so it is never held.
        return holdsNext.get() ? proceedAndHold(call, tick.isPresent() ? lossOfTick() : lossOfLock()) : call.proceed();
    }

    private @Nullable Object proceedAndHold(MethodInvocation call, BooleanSupplier loss) throws Throwable {
        Object result;
        try (CommitWatch commits = CommitWatch.open(() -> holdIfAsked(BEFORE_COMMIT, loss))) {
            result = call.proceed();
        }
        holdIfAsked(CommitWatch.isInTransaction() ? BEFORE_COMMIT : "at its end, outside any transaction", loss);
        return result;
    }

    /**
     * Only watches, because a job that has been told of its loss is repeated, even if it returns. Like {@link
     * #lossOfLock}, it ends a doubt, so that the held call loses its lock at the deadline.
     */
    private static BooleanSupplier lossOfTick() {
        JobRun run = (JobRun) ((Optional<?>) askStarter("internal.job.CurrentJobCall", "run")).orElseThrow();
        return () -> {
            run.watch().endDoubt();
            return run.watch().hasEnded();
        };
    }

    private static BooleanSupplier lossOfLock() {
        Object lock = askStarter("CurrentLock", "get");
        return () -> ask(lock, "isLost").equals(true);
    }

    /** Outlasts an interrupt, as work that does not block would. */
    private void holdIfAsked(String place, BooleanSupplier loss) {
        long goesBefore = goes.get();
        if (!holdsNext.getAndSet(false)) {
            return;
        }
        report(Kind.HELD, place);
        boolean isLost = false;
        boolean wasInterrupted = false;
        while (goes.get() == goesBefore) {
            wasInterrupted |= Thread.interrupted();
            LockSupport.parkNanos(POLL.toNanos());
            if (!isLost && loss.getAsBoolean()) {
                isLost = true;
                lostCall = currentCall.get();
                report(Kind.LOST);
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void report(Kind kind, String... details) {
        ProbeLine.print(kind, currentCall.get(), List.of(details));
    }

    private Optional<?> tick() {
        return method.isJob() ? (Optional<?>) askStarter("CurrentTick", "find") : Optional.empty();
    }

    private static Object askStarter(String type, String staticMethod) {
        Class<?> owner = ClassUtils.resolveClassName(STARTER + type, CallProbe.class.getClassLoader());
        return requireNonNull(ReflectionUtils.invokeMethod(ClassUtils.getMethod(owner, staticMethod), null));
    }

    private static Object ask(Object target, String getter) {
        return requireNonNull(ReflectionUtils.invokeMethod(ClassUtils.getMethod(target.getClass(), getter), target));
    }
}
