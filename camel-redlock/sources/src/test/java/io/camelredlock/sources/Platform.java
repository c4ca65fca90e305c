// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import io.camelredlock.testkit.LeaderChangeDrill.Member;

/**
 * What runs an {@link Application} and makes its clients. The JVM of a member that will crash creates one without
 * arguments.
 */
interface Platform {

    /** Starts a member that uses these Redis nodes. */
    Member start(Application application, String nodes, boolean startsRoutes) throws Exception;
}
