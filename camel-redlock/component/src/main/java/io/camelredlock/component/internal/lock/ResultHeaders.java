// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.core.Holder;
import io.camelredlock.core.Lease;
import java.util.List;
import java.util.Optional;
import org.apache.camel.Exchange;
import org.apache.camel.Message;

/** Writes the result of a step to headers, after removing the results of earlier steps. */
final class ResultHeaders {

    private ResultHeaders() {}

    static void acquired(Exchange exchange, List<String> resources, Lease lease) {
        held(exchange, resources, lease);
        exchange.getMessage().setHeader(RedlockConstants.ACQUIRED, true);
    }

    static void notAcquired(Exchange exchange, List<String> resources) {
        begin(exchange, resources).setHeader(RedlockConstants.ACQUIRED, false);
    }

    static void held(Exchange exchange, List<String> resources, Lease lease) {
        addLease(begin(exchange, resources), lease);
    }

    static void released(Exchange exchange, List<String> resources, String what) {
        begin(exchange, resources).setHeader(RedlockConstants.RELEASE, what);
    }

    static void handedOver(Exchange exchange, List<String> resources) {
        begin(exchange, resources);
    }

    static void status(Exchange exchange, List<String> resources, Optional<Lease> lease, Optional<Holder> holder) {
        Message message = begin(exchange, resources);
        message.setHeader(
                RedlockConstants.ACQUIRED, lease.filter(Lease::isValid).isPresent());
        lease.ifPresent(own -> addLease(message, own));
        holder.ifPresent(other -> message.setHeader(RedlockConstants.HOLDER, other.memberId()));
    }

    private static Message begin(Exchange exchange, List<String> resources) {
        Message message = exchange.getMessage();
        message.removeHeader(RedlockConstants.ACQUIRED);
        message.removeHeader(RedlockConstants.FENCING_TOKEN);
        message.removeHeader(RedlockConstants.REMAINING);
        message.removeHeader(RedlockConstants.RELEASE);
        message.removeHeader(RedlockConstants.HOLDER);
        message.setHeader(RedlockConstants.RESOURCE, resources.size() == 1 ? resources.get(0) : resources);
        return message;
    }

    private static void addLease(Message message, Lease lease) {
        message.setHeader(RedlockConstants.REMAINING, lease.remaining().toMillis());
        fencingToken(lease).ifPresent(token -> message.setHeader(RedlockConstants.FENCING_TOKEN, token));
    }

    /** Empty for several resources, which have one token each, and for an engine without fencing. */
    private static Optional<Long> fencingToken(Lease lease) {
        try {
            return lease.resources().size() == 1 ? Optional.of(lease.fencingToken()) : Optional.empty();
        } catch (IllegalStateException without) {
            return Optional.empty();
        }
    }
}
