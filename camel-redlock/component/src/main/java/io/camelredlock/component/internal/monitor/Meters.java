// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.monitor;

import io.camelredlock.core.Metrics;
import io.camelredlock.core.Redlock;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** The meters of one engine, independent of Micrometer, which may be absent. Thread-safe. */
public interface Meters extends Metrics {

    Meters NONE = new Meters() {};

    /** Registers the gauges of the engine. */
    default void watch(Redlock redlock) {}

    /** Registers the meters of a namespace. */
    default void watch(String namespace, BooleanSupplier leads, IntSupplier transitions) {}

    /** Removes all meters from the registry. */
    default void close() {}
}
