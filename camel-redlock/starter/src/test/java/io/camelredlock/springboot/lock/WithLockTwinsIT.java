// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.camelredlock.core.Lease;
import io.camelredlock.springboot.WithLock;
import io.camelredlock.twin.Observations;
import io.camelredlock.twin.Twins;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Calls the same methods with the annotation and without it. The manual lists no difference, so none is allowed. */
@Tag("slow")
@Tag("matrix")
final class WithLockTwinsIT extends OneShop {

    enum Propagated {
        NONE,
        REQUIRED,
        REQUIRES_NEW
    }

    enum Ending {
        RESULT,
        NULL,
        UNCHECKED,
        CHECKED,
        ERROR,
        FAILED_COMMIT,
        CALLER_FAILS
    }

    record Case(boolean callerHasTransaction, Propagated method, Ending ending, boolean isTaken) {}

    static class Plain {
        Object none(String id, Callable<?> work) throws Exception {
            return work.call();
        }

        @Transactional
        Object required(String id, Callable<?> work) throws Exception {
            return work.call();
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        Object requiresNew(String id, Callable<?> work) throws Exception {
            return work.call();
        }
    }

    static class Locked extends Plain {
        @Override
        @WithLock("order-#{#id}")
        Object none(String id, Callable<?> work) throws Exception {
            return work.call();
        }

        @Override
        @WithLock("order-#{#id}")
        Object required(String id, Callable<?> work) throws Exception {
            return work.call();
        }

        @Override
        @WithLock("order-#{#id}")
        Object requiresNew(String id, Callable<?> work) throws Exception {
            return work.call();
        }
    }

    @Override
    List<Class<?>> beans() {
        return List.of(Plain.class, Locked.class);
    }

    static Stream<Case> cases() {
        return Stream.of(false, true)
                .flatMap(caller -> Stream.of(Propagated.values())
                        .flatMap(method -> Stream.of(Ending.values())
                                .flatMap(ending ->
                                        Stream.of(false, true).map(taken -> new Case(caller, method, ending, taken)))));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theApplicationSeesTheSame(Case played) throws Exception {
        Observations plain = new Twins<Case>().compare(played, (hasLock, seen) -> {
            String id = hasLock ? a : b;
            CompletableFuture<?> rival =
                    hasLock && played.isTaken() ? holdUntilSomebodyWaits() : CompletableFuture.completedFuture(null);
            Runnable caller = () -> call(played, hasLock, id, seen);
            seen.add(
                    "caller",
                    catchThrowable(played.callerHasTransaction() ? () -> shop.inTransaction(caller) : caller::run));
            seen.add("rows", shop.rows(id));
            seen.add("lock left", shop.key(id));
            rival.join();
        });

        assertThat(plain.get("transaction"))
                .containsExactly(String.valueOf(played.callerHasTransaction() || played.method() != Propagated.NONE));
    }

    private CompletableFuture<?> holdUntilSomebodyWaits() throws InterruptedException {
        Lease taken = shop.other.acquire(shop.request(a)).orElseThrow();
        return Shop.elsewhere(() -> {
            Shop.soon().until(() -> shop.redlock.waiters() > 0);
            taken.release();
        });
    }

    private void call(Case played, boolean hasLock, String id, Observations seen) {
        Plain bean = shop.spring.getBean("withLockTwinsIT." + (hasLock ? "Locked" : "Plain"), Plain.class);
        Callable<?> work = () -> {
            seen.add("locked as declared", shop.key(id).isPresent() == hasLock);
            shop.write(id);
            return work(played.ending(), seen);
        };
        seen.add(
                "failure",
                catchThrowable(() -> seen.add(
                        "result",
                        switch (played.method()) {
                            case NONE -> bean.none(id, work);
                            case REQUIRED -> bean.required(id, work);
                            case REQUIRES_NEW -> bean.requiresNew(id, work);
                        })));
        if (played.ending() == Ending.CALLER_FAILS) {
            throw new IllegalStateException("the caller fails");
        }
    }

    private static @Nullable Object work(Ending ending, Observations seen) throws IOException {
        seen.add("thread", Thread.currentThread());
        seen.add("transaction", TransactionSynchronizationManager.isActualTransactionActive());
        if (TransactionSynchronizationManager.isSynchronizationActive()) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    if (ending == Ending.FAILED_COMMIT) {
                        throw new IllegalStateException("the commit fails");
                    }
                }

                @Override
                public void afterCompletion(int status) {
                    seen.add("outcome", status);
                }
            });
        }
        return switch (ending) {
            case UNCHECKED -> throw new IllegalArgumentException("no such order");
            case CHECKED -> throw new IOException("disk full");
            case ERROR -> throw new LinkageError("missing class");
            case NULL -> null;
            default -> "changed";
        };
    }
}
