// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import java.util.List;
import java.util.Optional;
import org.apache.camel.CamelException;

/** Thrown when another holder kept a lock until the exchange stopped waiting. */
public final class LockNotAcquiredException extends CamelException {

    private static final long serialVersionUID = 1L;

    private final List<String> resources;

    /** Creates the exception. The holder describes an exchange of this context that has the lock, if any. */
    public LockNotAcquiredException(List<String> resources, Optional<String> holder) {
        super("lock " + resources + " not acquired: another holder kept it for the whole timeout"
                + holder.map(known -> ", now " + known).orElse("")
                + ". Raise timeout, retry the exchange later, or set failIfNotAcquired=false");
        this.resources = List.copyOf(resources);
    }

    /** Returns the requested resources. */
    public List<String> resources() {
        return resources;
    }
}
