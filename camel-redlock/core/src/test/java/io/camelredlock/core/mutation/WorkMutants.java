// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.mutation;

import java.util.List;

/** Bugs that let work overlap, but no leases. They show that the referee of work can fail. */
final class WorkMutants {

    static final List<Mutation> ALL = List.of(
            new Mutation(
                    "S-X1 work under a lock claims nothing",
                    "ThreadHolds",
                    "held.keepOthersOut(() -> true, LeaseRequest.FOREVER);",
                    "",
                    "GUARDED:outages"),
            new Mutation(
                    "S-X1 work under a permit claims nothing",
                    "ThreadHolds",
                    "held.keepOthersOut(() -> true, LeaseRequest.FOREVER);",
                    "",
                    "GUARDED:outages,permits"),
            new Mutation(
                    "S-X1 an expiry is no outage",
                    "LostLeaseClaim",
                    "loss.reason() == Loss.Reason.EXPIRED ||",
                    "",
                    "GUARDED:outages"),
            new Mutation(
                    "S-X1 lost keys are no outage",
                    "LostLeaseClaim",
                    "|| loss.reason() == Loss.Reason.TAKEN_OVER",
                    "",
                    "GUARDED:outages"),
            new Mutation(
                    "S-X2 a claim lapses between its rounds",
                    "LostLeaseClaim",
                    "? ttl / 4 :",
                    "? ttl * 2 :",
                    "GUARDED:outages"),
            new Mutation(
                    "S-X3 random schedules end a wait beside a claim",
                    "ModelScript",
                    "mints && claimed() != null",
                    "false",
                    "GUARDED:outages"),
            new Mutation(
                    "S-X7 a leader claims nothing",
                    "LeaderElection",
                    "won.keepOthersOutWhile(stillWorks, longestClaim);",
                    "",
                    "GUARDED:outages,election"),
            new Mutation(
                    "S-T10 random schedules refuse writes",
                    "ClockHistory",
                    ".orWorse(afterRefusal)",
                    "",
                    "GUARDED:outages"));

    private WorkMutants() {}
}
