// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import org.apache.camel.CamelException;

/** Thrown when an exchange starts on a member that does not lead its namespace, or outlasts that leadership. */
public final class LeadershipLostException extends CamelException {

    private static final long serialVersionUID = 1L;

    private final String namespace;

    /** Public so that you can test code that handles this exception. */
    public LeadershipLostException(String namespace, String routeId) {
        this(namespace, routeId, "");
    }

    LeadershipLostException(String namespace, String routeId, String advice) {
        super("exchange refused: this member does not lead namespace '" + namespace + "', required by route '" + routeId
                + "'" + advice);
        this.namespace = namespace;
    }

    /** Returns the namespace that this member does not lead. */
    public String namespace() {
        return namespace;
    }
}
