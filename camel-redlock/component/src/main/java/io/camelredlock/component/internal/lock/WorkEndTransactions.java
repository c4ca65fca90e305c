// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.camel.AsyncCallback;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.support.processor.DelegateAsyncProcessor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells {@link WorkEnd} how the transaction of the calling thread ends. A transaction belongs to a thread and not to an
 * exchange: the parts of a split are in it, and a copy behind {@code seda:} is not.
 */
final class WorkEndTransactions {

    /** How a transaction has ended. */
    enum Result {
        COMMITTED,
        ROLLED_BACK,
        /** The outermost transacted step has succeeded, but it may have joined a transaction of the consumer. */
        PASSED
    }

    private static final Logger LOG = LoggerFactory.getLogger(WorkEndTransactions.class);
    private static final ThreadLocal<@Nullable Scope> INNERMOST = new ThreadLocal<>();

    private WorkEndTransactions() {}

    /** Returns false if the thread is in no transaction. Otherwise the first result that the watcher gets counts. */
    static boolean watch(Consumer<Result> watcher) {
        Scope scope = open(INNERMOST.get());
        if (scope != null) {
            scope.add(watcher);
        }
        return scope != null;
    }

    private static @Nullable Scope open(@Nullable Scope from) {
        Scope scope = from;
        while (scope != null && scope.ended) {
            scope = scope.outer;
        }
        return scope;
    }

    /** Wraps a transacted step. Thread-safe. */
    static final class TransactedStep extends DelegateAsyncProcessor {

        private final boolean requiresNew;

        TransactedStep(Processor step, boolean requiresNew) {
            super(step);
            this.requiresNew = requiresNew;
        }

        @Override
        public boolean process(Exchange exchange, AsyncCallback callback) {
            Scope scope = new Scope(open(INNERMOST.get()), requiresNew);
            INNERMOST.set(scope);
            boolean returned = false;
            try {
                boolean sync = super.process(exchange, done -> {
                    scope.end(WorkEnd.hasFailed(exchange));
                    callback.done(done);
                });
                returned = true;
                return sync;
            } finally {
                if (!returned) {
                    scope.end(true);
                }
            }
        }
    }

    /** One pass through a transacted step. */
    private static final class Scope {

        private final @Nullable Scope outer;
        private final boolean requiresNew;
        private final List<Consumer<Result>> watchers = new ArrayList<>();
        private volatile boolean ended;

        Scope(@Nullable Scope outer, boolean requiresNew) {
            this.outer = outer;
            this.requiresNew = requiresNew;
        }

        synchronized void add(Consumer<Result> watcher) {
            watchers.add(watcher);
        }

        private synchronized List<Consumer<Result>> close() {
            ended = true;
            List<Consumer<Result>> waiting = List.copyOf(watchers);
            watchers.clear();
            return waiting;
        }

        void end(boolean failed) {
            List<Consumer<Result>> waiting = close();
            if (open(INNERMOST.get()) == null) {
                INNERMOST.remove();
            }
            Scope joined = failed || requiresNew ? null : open(outer);
            if (joined != null) {
                waiting.forEach(joined::add);
                return;
            }
            Result success = requiresNew ? Result.COMMITTED : Result.PASSED;
            waiting.forEach(watcher -> tell(watcher, failed ? Result.ROLLED_BACK : success));
        }

        private static void tell(Consumer<Result> watcher, Result result) {
            try {
                watcher.accept(result);
            } catch (RuntimeException failure) {
                LOG.warn("A lock or key could not be ended after its transaction, and will expire", failure);
            }
        }
    }
}
