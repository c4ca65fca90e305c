// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.internal.exchange.hold.Hold;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The lost leases with which an exchange has already failed, so that its handlers can run.
 *
 * @param by the check that has reported the last one
 * @param redeliveries the number of redeliveries at that time
 */
record ReportedLosses(List<Hold> holds, @Nullable Object by, int redeliveries) {

    static final ReportedLosses NONE = new ReportedLosses(List.of(), null, 0);

    boolean isEmpty() {
        return holds.isEmpty();
    }

    ReportedLosses and(Hold lost, Object check, int count) {
        return new ReportedLosses(Stream.concat(holds.stream(), Stream.of(lost)).toList(), check, count);
    }
}
