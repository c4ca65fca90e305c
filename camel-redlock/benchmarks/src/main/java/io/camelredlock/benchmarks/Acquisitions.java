// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.Callers;
import io.camelredlock.benchmarks.clients.Contestant;
import io.camelredlock.benchmarks.clients.Engine;
import io.camelredlock.core.Lease;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Acquires a new lock each time, and releases them all after the lap. */
record Acquisitions(Engine engine, AtomicLong names, Queue<Lease> leases) implements Contestant {

    static Acquisitions of(Engine engine) {
        return new Acquisitions(engine, new AtomicLong(), new ConcurrentLinkedQueue<>());
    }

    @Override
    public String name() {
        return engine.name();
    }

    @Override
    public Runnable acquire(int caller) {
        String name = name() + "-" + names.incrementAndGet();
        leases.add(engine.redlock().tryAcquire(name).orElseThrow(Callers::refused));
        return () -> {};
    }

    @Override
    public void rest() {
        List<CompletionStage<?>> releases = new ArrayList<>();
        for (Lease lease = leases.poll(); lease != null; lease = leases.poll()) {
            releases.add(lease.releaseAsync());
        }
        releases.forEach(release -> release.toCompletableFuture().join());
    }

    /** The owner of the engine closes it. */
    @Override
    public void close() {}
}
