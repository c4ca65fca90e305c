// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.integration.LeaseReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.camel.CamelContext;

/**
 * A snapshot of the locks that this member holds or claims. It lists only the oldest, which may be stuck.
 *
 * @param omitted the number of younger locks
 */
public record HeldLocksReport(List<LockReport> oldest, int omitted) {

    public static final HeldLocksReport NONE = new HeldLocksReport(List.of(), 0);

    private static final int SHOWN = 100;

    /** Reads local state only. */
    public static HeldLocksReport of(CamelContext context, Redlock redlock) {
        LockRouteLookup routes = LockRouteLookup.of(context);
        List<LeaseReport> leases = redlock.admin().leases();
        List<LockReport> oldest = leases.stream()
                .flatMap(lease ->
                        IntStream.range(0, lease.resources().size()).mapToObj(i -> LockReport.of(lease, i, routes)))
                .limit(SHOWN)
                .toList();
        int all = leases.stream().mapToInt(lease -> lease.resources().size()).sum();
        return new HeldLocksReport(oldest, all - oldest.size());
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

    /**
     * A snapshot of one lock that this member holds, for operators.
     * @param isInDoubt whether its work pauses until Redis has confirmed the lease
     *
     * @param isClaim whether an outage has ended the lease, and this member keeps others out until its work ends
     * @param grant identifies this acquisition; freeing the lock needs it
     * @param fencingToken 0 if the lock has none
     * @param route empty if Java code took the lock
     * @param waiters the callers of this member that wait for the lock
     */
    public record LockReport(
            String name,
            boolean isInDoubt,
            boolean isClaim,
            String grant,
            long ageMillis,
            long fencingToken,
            String route,
            int waiters) {

        static LockReport of(LeaseReport lease, int resource, LockRouteLookup routes) {
            String name = lease.resources().get(resource).name();
            return new LockReport(
                    name,
                    lease.isInDoubt(),
                    lease.isClaim(),
                    lease.grant(),
                    lease.age().toMillis(),
                    lease.fencingTokens().isEmpty() ? 0 : lease.fencingTokens().get(resource),
                    routes.routeOf(name).orElse(""),
                    lease.waiters());
        }

        Map<String, Object> asMap() {
            Map<String, Object> map = new LinkedHashMap<>();
            map.put("name", name);
            map.put("inDoubt", isInDoubt);
            map.put("claim", isClaim);
            map.put("grant", grant);
            map.put("ageMillis", ageMillis);
            map.put("fencingToken", fencingToken);
            map.put("route", route);
            map.put("waiters", waiters);
            return map;
        }

        @Override
        public String toString() {
            return "lock " + SafeText.quoted(name) + ": held for " + ageMillis + " ms"
                    + (route.isEmpty() ? "" : " by route " + SafeText.quoted(route))
                    + ", grant " + grant + ", fencing token " + fencingToken + ", waiters " + waiters
                    + (isInDoubt ? ", IN DOUBT: its work pauses until Redis has confirmed its lease" : "")
                    + (isClaim ? ", CLAIMED: its lease is lost, and its work still runs" : "");
        }
    }
}
