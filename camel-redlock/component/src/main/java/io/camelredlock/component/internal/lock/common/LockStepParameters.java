// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.common;

import io.camelredlock.component.RedlockOperation;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parameters of one step: the endpoint's options with the exchange's overrides. */
public record LockStepParameters(
        RedlockOperation operation,
        List<String> resources,
        @Nullable Duration ttl,
        @Nullable Duration timeout,
        @Nullable Duration extendBy,
        @Nullable Duration handoverTtl,
        String handoverHeader) {

    /** Creates the call for a policy. */
    public static LockStepParameters acquire(List<String> resources, LockSettings settings) {
        Duration ttl = settings.getTtl() == null ? null : Duration.ofMillis(settings.getTtl());
        Duration timeout = settings.getTimeout() == null ? null : Duration.ofMillis(settings.getTimeout());
        return new LockStepParameters(RedlockOperation.acquire, resources, ttl, timeout, null, null, "");
    }

    public LockStepParameters withResources(List<String> names) {
        return new LockStepParameters(operation, names, ttl, timeout, extendBy, handoverTtl, handoverHeader);
    }

    /** Falls back to the ttl of the engine. */
    public Duration ttl(Redlock redlock) {
        return ttl != null ? ttl : redlock.options().ttl();
    }

    /** Requests a lease that the engine extends until maxHold. */
    public LeaseRequest request(Redlock redlock, LockSettings settings) {
        LeaseRequest request = redlock.request(resources.toArray(String[]::new))
                .autoExtend(true)
                .maxHold(Duration.ofMillis(settings.getMaxHold()));
        if (operation == RedlockOperation.tryAcquire) {
            request = request.timeout(Duration.ZERO);
        } else if (operation == RedlockOperation.oncePerTick) {
            request = request.timeout(LeaseRequest.FOREVER).retryCount(RedlockOptions.UNLIMITED);
        }
        request = timeout == null ? request : request.timeout(timeout);
        return ttl == null ? request : request.ttl(ttl);
    }
}
