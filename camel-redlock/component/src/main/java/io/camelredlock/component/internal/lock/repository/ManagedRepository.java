// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import io.camelredlock.component.internal.support.engine.FeatureCounters.Event;
import org.apache.camel.api.management.ManagedAttribute;
import org.apache.camel.api.management.ManagedOperation;
import org.apache.camel.api.management.ManagedResource;

/**
 * The MBean of an idempotent repository. Through it, an operator reads the repository's counts, asks whether a key is
 * done, or lets a key be processed again.
 */
@ManagedResource(description = "An idempotent repository on Redis (Redlock)")
public final class ManagedRepository {

    private final RepositoryOperations keys;

    ManagedRepository(RepositoryOperations keys) {
        this.keys = keys;
    }

    @ManagedAttribute(description = "The number of keys that this member is working on")
    public int getInProgress() {
        return keys.inProgress();
    }

    @ManagedAttribute(description = "The number of messages for which this member found the key done")
    public long getDuplicates() {
        return keys.counted(Event.DUPLICATE);
    }

    @ManagedAttribute(description = "The number of keys that this member finished but could not mark as done")
    public long getUnwrittenMarks() {
        return keys.counted(Event.MARK_UNWRITTEN);
    }

    @ManagedOperation(description = "Asks Redis whether the key is done")
    public boolean isDone(String key) {
        return keys.once().isDone(key);
    }

    @ManagedOperation(
            description =
                    "Lets the key be processed again and returns whether it was done; fails unless every node confirms")
    public boolean forget(String key) {
        return keys.forget(key);
    }

    @ManagedOperation(description = "Lets all keys be processed again; fails unless every node confirms")
    public void clear() {
        keys.clear();
    }
}
