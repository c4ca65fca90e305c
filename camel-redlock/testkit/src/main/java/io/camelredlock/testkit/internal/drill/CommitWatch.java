// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.drill;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Runs an action before each commit of a Spring transaction on this thread, unless that transaction is read-only.
 *
 * <p>Spring has listeners only for each transaction manager, and a manager need not be a bean. But all work in a
 * transaction looks up its connection or session in one map of the thread. So the watch replaces that map, and joins
 * the present transaction at each look-up. It knows spring-tx only by name, because an application may exclude it.
 */
public final class CommitWatch implements AutoCloseable {

    private static final String SYNCHRONIZATION = "org.springframework.transaction.support.TransactionSynchronization";
    private static final String MANAGER = SYNCHRONIZATION + "Manager";
    private static final boolean HAS_SPRING_TX = ClassUtils.isPresent(MANAGER, null);

    private final Runnable beforeCommit;
    private final ThreadLocal<Map<Object, Object>> resources =
            HAS_SPRING_TX ? resourcesOfSpring() : new ThreadLocal<>();
    private final Map<Object, Object> watched = new WatchedResources();
    private @Nullable Object synchronization;
    private boolean isClosed;

    private CommitWatch(Runnable beforeCommit) {
        this.beforeCommit = beforeCommit;
    }

    /** Watches this thread until {@link #close}. */
    public static CommitWatch open(Runnable beforeCommit) {
        CommitWatch watch = new CommitWatch(beforeCommit);
        watch.watched.putAll(requireNonNullElse(watch.resources.get(), Map.of()));
        watch.resources.set(watch.watched);
        return watch;
    }

    /** Returns whether this thread is in a transaction of Spring. */
    static boolean isInTransaction() {
        return HAS_SPRING_TX && managerSays("isActualTransactionActive") && managerSays("isSynchronizationActive");
    }

    @Override
    public void close() {
        isClosed = true;
        if (watched.isEmpty()) {
            resources.remove();
        }
    }

    /** Spring keeps the synchronizations in a set, so it ignores all calls but the first of each transaction. */
    private void joinTransaction() {
        Class<?> type = ClassUtils.resolveClassName(SYNCHRONIZATION, null);
        if (synchronization == null) {
            synchronization = Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this::synchronize);
        }
        ReflectionUtils.invokeMethod(
                ClassUtils.getMethod(manager(), "registerSynchronization", type), null, synchronization);
    }

    /** It comes first, so that a lock's check before the commit still notices a loss during the action. */
    @SuppressWarnings("ReferenceEquality") // This is the proxy's equals.
    private @Nullable Object synchronize(Object proxy, Method method, Object[] arguments) throws Throwable {
        return switch (method.getName()) {
            case "beforeCommit" -> {
                boolean isReadOnly = (Boolean) arguments[0];
                if (!isReadOnly && !isClosed) {
                    beforeCommit.run();
                }
                yield null;
            }
            case "getOrder" -> Ordered.HIGHEST_PRECEDENCE;
            case "equals" -> proxy == arguments[0];
            case "hashCode", "toString" -> method.invoke(this);
            default -> InvocationHandler.invokeDefault(proxy, method, arguments);
        };
    }

    private static boolean managerSays(String question) {
        return Boolean.TRUE.equals(ReflectionUtils.invokeMethod(ClassUtils.getMethod(manager(), question), null));
    }

    private static Class<?> manager() {
        return ClassUtils.resolveClassName(MANAGER, null);
    }

    @SuppressWarnings("unchecked")
    private static ThreadLocal<Map<Object, Object>> resourcesOfSpring() {
        Field field = ReflectionUtils.findField(manager(), "resources", ThreadLocal.class);
        if (field == null) {
            throw new IllegalStateException("BeanDrill cannot see commits on this release of Spring, because " + MANAGER
                    + " has no field 'resources'. Use a release of camel-redlock that supports it.");
        }
        ReflectionUtils.makeAccessible(field);
        return (ThreadLocal<Map<Object, Object>>) requireNonNull(ReflectionUtils.getField(field, null));
    }

    private final class WatchedResources extends HashMap<Object, Object> {

        @Override
        public @Nullable Object get(Object key) {
            if (!isClosed && isInTransaction()) {
                joinTransaction();
            }
            return super.get(key);
        }

        /** Spring drops an empty map, as after a read-only transaction, and would then make a plain one. */
        @Override
        public boolean isEmpty() {
            return isClosed && super.isEmpty();
        }
    }
}
