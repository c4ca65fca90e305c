// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.monitor;

import io.camelredlock.core.LeaseReport;
import io.camelredlock.core.Redlock;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.camel.CamelContext;

/**
 * A snapshot of the locks that this member holds. It lists only the oldest, which are the ones that may be stuck.
 *
 * @param omitted the number of younger locks
 */
public record OwnLocks(List<LockReport> oldest, int omitted) {

    public static final OwnLocks NONE = new OwnLocks(List.of(), 0);

    private static final int SHOWN = 100;

    /** Reads local state only. */
    public static OwnLocks of(CamelContext context, Redlock redlock) {
        LockRoutes routes = LockRoutes.of(context);
        List<LeaseReport> leases = redlock.admin().leases();
        List<LockReport> oldest = leases.stream()
                .flatMap(lease ->
                        IntStream.range(0, lease.resources().size()).mapToObj(i -> LockReport.of(lease, i, routes)))
                .limit(SHOWN)
                .toList();
        int all = leases.stream().mapToInt(lease -> lease.resources().size()).sum();
        return new OwnLocks(oldest, all - oldest.size());
    }

    public List<Map<String, Object>> asMaps() {
        return oldest.stream().map(LockReport::asMap).toList();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        oldest.forEach(lock -> text.append("  ").append(lock).append('\n'));
        return text + (omitted > 0 ? "  and " + omitted + " younger locks\n" : "");
    }
}
