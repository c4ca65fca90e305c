// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.common;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.LockPurpose;
import io.camelredlock.core.Holder;
import io.camelredlock.core.Lease;
import java.util.List;
import java.util.Optional;
import org.apache.camel.Exchange;
import org.apache.camel.Message;

/**
 * Writes the result of a lock step to headers, where the route reads whether it has the lock and with which fencing
 * token. It first removes the results of earlier steps, which the route would take for those of this one.
 */
public final class ResultHeaders {

    private ResultHeaders() {}

    public static void acquired(Exchange exchange, List<String> resources, Hold lock) {
        held(exchange, resources, lock);
        exchange.getMessage().setHeader(RedlockConstants.ACQUIRED, true);
    }

    public static void notAcquired(Exchange exchange, List<String> resources) {
        begin(exchange, resources).setHeader(RedlockConstants.ACQUIRED, false);
    }

    public static boolean isAcquired(Exchange exchange) {
        return Boolean.TRUE.equals(exchange.getMessage().getHeader(RedlockConstants.ACQUIRED));
    }

    /** Lets the result of a step's last lease stand for all its resources, which have no common fencing token. */
    public static void ofSeveralLeases(Exchange exchange, List<String> resources) {
        exchange.getMessage().removeHeader(RedlockConstants.FENCING_TOKEN);
        addResources(exchange.getMessage(), resources);
    }

    public static void held(Exchange exchange, List<String> resources, Hold lock) {
        addLease(begin(exchange, resources), resources, lock);
    }

    public static void released(Exchange exchange, List<String> resources, String what) {
        begin(exchange, resources).setHeader(RedlockConstants.RELEASE, what);
    }

    public static void status(Exchange exchange, List<String> resources, Optional<Hold> lock, Optional<Holder> holder) {
        Message message = begin(exchange, resources);
        message.setHeader(
                RedlockConstants.ACQUIRED,
                lock.filter(own -> own.watch().isValid()).isPresent());
        lock.ifPresent(own -> addLease(message, resources, own));
        holder.ifPresent(other -> message.setHeader(RedlockConstants.HOLDER, other.memberId()));
    }

    public static Message begin(Exchange exchange, List<String> resources) {
        Message message = exchange.getMessage();
        message.removeHeader(RedlockConstants.ACQUIRED);
        message.removeHeader(RedlockConstants.ADOPTED);
        message.removeHeader(RedlockConstants.FENCING_TOKEN);
        message.removeHeader(RedlockConstants.REMAINING);
        message.removeHeader(RedlockConstants.RELEASE);
        message.removeHeader(RedlockConstants.HOLDER);
        addResources(message, resources);
        return message;
    }

    /**
     * Reports whether the lease was adopted. Either way, the message shows the resources that the step names, although
     * it may have acquired more.
     */
    public static void addAdopted(Message message, List<String> resources, boolean isAdopted) {
        addResources(message, resources);
        message.setHeader(RedlockConstants.ADOPTED, isAdopted);
    }

    private static void addResources(Message message, List<String> resources) {
        message.setHeader(RedlockConstants.RESOURCE, resources.size() == 1 ? resources.getFirst() : resources);
    }

    private static void addLease(Message message, List<String> resources, Hold lock) {
        message.setHeader(RedlockConstants.REMAINING, lock.watch().remaining().toMillis());
        if (lock.purpose().kind() != LockPurpose.Kind.PERMIT) { // tokens of different permits have no order
            addFencingToken(message, resources.size() == 1 ? lock.leaseOn(resources) : lock.lease());
        }
    }

    /** Adds the fencing token of a single resource. Several resources have one token each, so it adds none for them. */
    static void addFencingToken(Message message, Lease lease) {
        try {
            if (lease.resources().size() == 1) {
                message.setHeader(RedlockConstants.FENCING_TOKEN, lease.fencingToken());
            }
        } catch (IllegalStateException without) {
            // An engine without fencing has no token.
        }
    }
}
