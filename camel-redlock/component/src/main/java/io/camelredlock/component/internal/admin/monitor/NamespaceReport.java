// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A snapshot of one namespace, for operators.
 *
 * @param leader the id of the leader; empty if unknown
 * @param fencingToken the token of this member's leadership; 0 if it has none
 * @param validityMillis how long this member may lead without another extension
 * @param transitions the number of this member's gains and losses
 * @param lastLoss the reason for the last loss; empty if there was none
 * @param idleRoutes the routes that do not work although this member leads
 * @param leaderAgeMillis how long the leader has led, as far as this member has seen; 0 if there is none
 * @param failingRoutes the routes whose consumers fail while this member leads
 * @param lastResort whether this member competes only if nobody else leads
 */
public record NamespaceReport(
        String namespace,
        Role role,
        String leader,
        long fencingToken,
        long validityMillis,
        int transitions,
        String lastLoss,
        List<String> idleRoutes,
        long leaderAgeMillis,
        List<FailingRoute> failingRoutes,
        boolean lastResort) {

    /** The role of this member in a namespace. */
    public enum Role {
        LEADER,
        FOLLOWER,
        /** Keeps the lease only until its work has drained. */
        LEAVING,
        /** Has lost its term in an outage, and keeps all members from leading while work of that term runs. */
        CLAIMING,
        /** Observes without competing. */
        DISABLED,
        /** Does not compete, because an operator has paused the namespace on all members. */
        PAUSED,
        /** Takes no part, because no route uses the namespace. */
        IDLE;

        public String word() {
            return Meters.word(this);
        }
    }

    Map<String, Object> asMap() {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("namespace", namespace);
        map.put("role", role.word());
        map.put("leader", leader);
        map.put("leaderAgeMillis", leaderAgeMillis);
        map.put("fencingToken", fencingToken);
        map.put("validityMillis", validityMillis);
        map.put("transitions", transitions);
        map.put("lastLoss", lastLoss);
        map.put("idleRoutes", idleRoutes);
        map.put("failingRoutes", failingRoutes.stream().map(FailingRoute::asMap).toList());
        map.put("lastResort", lastResort);
        return map;
    }

    @Override
    public String toString() {
        String term = role == Role.LEADER
                ? "fencing token " + fencingToken + ", lease lasts " + validityMillis + " ms unless it is extended"
                : "leader " + (leader.isEmpty() ? "unknown" : leader);
        String age = leader.isEmpty() ? "" : ", has led for " + leaderAgeMillis / 1000 + " s";
        String idle = idleRoutes.isEmpty() ? "" : ", ROUTES NOT STARTED " + idleRoutes;
        String failing = failingRoutes.isEmpty() ? "" : ", FAILING " + failingRoutes;
        String rank = lastResort ? ", last resort" : "";
        String loss = lastLoss.isEmpty() ? "" : ", last loss: " + lastLoss;
        return SafeText.line(namespace + ": " + role.word() + ", " + term + age + idle + failing + rank
                + ", transitions " + transitions + loss);
    }
}
