// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import org.apache.camel.spi.Metadata;

/**
 * The names of headers and exchange properties. A step reads and removes the headers that begin with
 * {@code CamelRedlockOverride}. The other headers are results and do not affect later steps.
 */
public final class RedlockConstants {

    @Metadata(
            label = "producer",
            description = "Overrides operation for one step.",
            javaType = "io.camelredlock.component.RedlockOperation")
    public static final String OVERRIDE_OPERATION = "CamelRedlockOverrideOperation";

    @Metadata(
            label = "producer",
            description = "Overrides resource for one step: a name, or a collection or array of names.",
            javaType = "Object")
    public static final String OVERRIDE_RESOURCE = "CamelRedlockOverrideResource";

    @Metadata(
            label = "producer",
            description = "Overrides ttl for one step: milliseconds, text such as 5s, or a Duration.",
            javaType = "java.time.Duration")
    public static final String OVERRIDE_TTL = "CamelRedlockOverrideTtl";

    @Metadata(label = "producer", description = "Overrides timeout for one step.", javaType = "java.time.Duration")
    public static final String OVERRIDE_TIMEOUT = "CamelRedlockOverrideTimeout";

    @Metadata(label = "producer", description = "Overrides extendBy for one step.", javaType = "java.time.Duration")
    public static final String OVERRIDE_EXTEND_BY = "CamelRedlockOverrideExtendBy";

    @Metadata(label = "producer", description = "Overrides handoverTtl for one step.", javaType = "java.time.Duration")
    public static final String OVERRIDE_HANDOVER_TTL = "CamelRedlockOverrideHandoverTtl";

    @Metadata(label = "producer", description = "Whether the exchange holds the lock.", javaType = "boolean")
    public static final String ACQUIRED = "CamelRedlockAcquired";

    @Metadata(
            label = "producer",
            description =
                    "Whether adoptOrAcquire has continued the sender's lease. If false, another holder may have come between, and the message may be a duplicate.",
            javaType = "boolean")
    public static final String ADOPTED = "CamelRedlockAdopted";

    @Metadata(
            label = "producer",
            description = "The name of the lock, a list of several names, or the namespace of a consumer.",
            javaType = "Object")
    public static final String RESOURCE = "CamelRedlockResource";

    @Metadata(
            label = "producer",
            description = "The milliseconds left on the lease when the step ended.",
            javaType = "long")
    public static final String REMAINING = "CamelRedlockRemaining";

    @Metadata(
            label = "producer",
            description =
                    "The result of a release: RELEASED, ALREADY_RELEASED, EXPIRED, TAKEN_OVER, HANDED_OVER, NOT_HELD, STILL_HELD (re-entered) or PUT_OFF (minHold or transaction).",
            javaType = "String")
    public static final String RELEASE = "CamelRedlockRelease";

    @Metadata(
            label = "producer",
            description = "The id of the member that holds the lock, if any.",
            javaType = "String")
    public static final String HOLDER = "CamelRedlockHolder";

    @Metadata(
            description =
                    "A number greater than that of every earlier holder; absent for permits and for several resources. RedlockLeadershipPolicy sets it as an exchange property.",
            javaType = "long")
    public static final String FENCING_TOKEN = "CamelRedlockFencingToken";

    @Metadata(
            label = "producer",
            description =
                    "An exchange property with the latest lease. You can pass it to other exchanges in this process.",
            javaType = "io.camelredlock.core.Lease")
    public static final String LEASE = "CamelRedlockLease";

    @Metadata(
            label = "producer",
            description =
                    "The tick of oncePerTick, in milliseconds since 1970: the scheduled fire time, or the start of the period.",
            javaType = "long")
    public static final String TICK = "CamelRedlockTick";

    @Metadata(
            label = "consumer",
            description = "The event, also in the body: gained, lost, leaderChanged, memberJoined or memberLeft.",
            javaType = "String")
    public static final String EVENT = "CamelRedlockEvent";

    @Metadata(label = "consumer", description = "The id of the current leader, if known.", javaType = "String")
    public static final String LEADER = "CamelRedlockLeader";

    @Metadata(
            label = "consumer",
            description = "The id of the member that the event concerns, if any.",
            javaType = "String")
    public static final String MEMBER = "CamelRedlockMember";

    private RedlockConstants() {}
}
