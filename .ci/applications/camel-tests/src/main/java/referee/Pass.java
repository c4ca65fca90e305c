// SPDX-License-Identifier: Apache-2.0
package referee;

/** The feature that a run adds to each context of Camel's tests. */
enum Pass {
    /** Not even our jars. */
    BARE,
    /** The cluster service and the component, which no route uses. */
    IDLE,
    LOCK,
    POLICY,
    PERMIT,
    REPOSITORY;

    static Pass ofThisJvm() {
        return valueOf(System.getProperty("pass"));
    }

    boolean hasFeature() {
        return this != BARE && this != IDLE;
    }

    /** A route with a lock step or a permit step refuses to start if its context pools its exchanges. */
    boolean canRun(String testClass) {
        return !testClass.contains("PooledExchange") || (this != LOCK && this != PERMIT);
    }
}
