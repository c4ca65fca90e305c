// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.common;

import io.camelredlock.component.internal.support.routes.FeatureMarkers;
import org.apache.camel.Endpoint;
import org.jspecify.annotations.Nullable;

/** A {@code redlock:} endpoint as its producer sees it, with the options that a RedlockPolicy lacks. */
public interface EndpointSettings extends Endpoint, LockSettings, FeatureMarkers.Step {

    @Nullable
    Long getPeriod();

    @Nullable
    Long getExtendBy();

    @Nullable
    Long getHandoverTtl();

    String getHandoverHeader();
}
