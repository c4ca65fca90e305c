// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.common;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockOperation;
import io.camelredlock.component.internal.support.options.Durations;
import io.camelredlock.component.internal.support.options.OptionValues;
import io.camelredlock.core.LeaseRequest;
import java.time.Duration;
import org.apache.camel.Exchange;
import org.apache.camel.Message;
import org.jspecify.annotations.Nullable;

/**
 * The headers by which a message overrides the endpoint's options for one step, such as the lock's name or ttl. The
 * producer takes them off the message before it parses them, so that they cannot affect a later lock step.
 */
public record OverrideHeaders(
        @Nullable Object operation,
        @Nullable Object resource,
        @Nullable Object ttl,
        @Nullable Object timeout,
        @Nullable Object extendBy,
        @Nullable Object handoverTtl) {

    /**
     * Removes the headers from the message and returns them. All go before any is parsed, so that none affects a later
     * step if this one fails.
     */
    public static OverrideHeaders takeFrom(Message message) {
        return new OverrideHeaders(
                message.removeHeader(RedlockConstants.OVERRIDE_OPERATION),
                message.removeHeader(RedlockConstants.OVERRIDE_RESOURCE),
                message.removeHeader(RedlockConstants.OVERRIDE_TTL),
                message.removeHeader(RedlockConstants.OVERRIDE_TIMEOUT),
                message.removeHeader(RedlockConstants.OVERRIDE_EXTEND_BY),
                message.removeHeader(RedlockConstants.OVERRIDE_HANDOVER_TTL));
    }

    public OverrideHeaders withResource(String name) {
        return new OverrideHeaders(operation, name, ttl, timeout, extendBy, handoverTtl);
    }

    /**
     * Returns the endpoint's options with these overrides.
     *
     * @throws IllegalArgumentException if a value is invalid
     */
    public LockStepParameters applyTo(EndpointSettings endpoint, Exchange exchange) {
        return new LockStepParameters(
                operationOr(endpoint.getOperation()),
                ResourceNames.of(
                        resource == null ? endpoint.getResource() : resource, endpoint.getSeparator(), exchange),
                duration(RedlockConstants.OVERRIDE_TTL, ttl, endpoint.getTtl()),
                duration(RedlockConstants.OVERRIDE_TIMEOUT, timeout, endpoint.getTimeout()),
                duration(RedlockConstants.OVERRIDE_EXTEND_BY, extendBy, endpoint.getExtendBy()),
                duration(RedlockConstants.OVERRIDE_HANDOVER_TTL, handoverTtl, endpoint.getHandoverTtl()),
                endpoint.getHandoverHeader());
    }

    private RedlockOperation operationOr(RedlockOperation initial) {
        String header = "header " + RedlockConstants.OVERRIDE_OPERATION;
        return operation == null
                ? initial
                : OptionValues.constant(header, operation.toString(), RedlockOperation.class);
    }

    /** Returns the duration in the header, or else the endpoint's milliseconds; null if neither is set. */
    static @Nullable Duration duration(String header, @Nullable Object value, @Nullable Long initial) {
        Duration wanted = initial == null ? null : Duration.ofMillis(initial);
        if (value != null) {
            wanted = value instanceof Duration given ? given : Durations.parse("header " + header, value.toString());
        }
        return wanted != null && wanted.compareTo(LeaseRequest.FOREVER) > 0 ? LeaseRequest.FOREVER : wanted;
    }
}
