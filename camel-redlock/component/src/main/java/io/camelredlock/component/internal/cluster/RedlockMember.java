// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster;

import java.util.function.BooleanSupplier;
import org.apache.camel.cluster.CamelClusterMember;

/** A member as Camel sees it. Each call of {@link #isLeader} checks the current state. */
public record RedlockMember(String id, boolean local, BooleanSupplier leads) implements CamelClusterMember {

    @Override
    public String getId() {
        return id;
    }

    @Override
    public boolean isLeader() {
        return leads.getAsBoolean();
    }

    @Override
    public boolean isLocal() {
        return local;
    }

    @Override
    public String toString() {
        return id + (local ? " (local)" : "");
    }
}
