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
}
