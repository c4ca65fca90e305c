// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

/**
 * The work that {@link Redlock#use} runs under a lease.
 *
 * @param <T> the type of its result
 */
@FunctionalInterface
public interface Work<T> {

    /**
     * Runs the work.
     *
     * @param lease the lease, which the engine extends meanwhile
     * @param signal reports the loss of the lease
     */
    T run(Lease lease, AbortSignal signal) throws Exception;
}
