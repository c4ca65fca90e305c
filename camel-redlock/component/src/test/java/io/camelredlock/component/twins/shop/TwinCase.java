// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.twins.shop;

import java.util.ArrayList;
import java.util.List;

/**
 * A cell of the twin test.
 *
 * @param waits whether another member has the lock at first
 */
public record TwinCase(String caller, Feature feature, Ending ending, Shape shape, boolean waits) {

    /** How the first attempt ends. After a failure the order comes again, and succeeds. */
    public enum Ending {
        COMMIT,
        /** The work on the last part throws. */
        ROLLBACK,
        /** The caller fails when the protected steps have succeeded. */
        LATE_ROLLBACK,
        FAILED_COMMIT,
        /** A new transaction around the feature commits, and the caller then fails. */
        REQUIRES_NEW,
        /** The same with a new transaction under the feature. */
        REQUIRES_NEW_INSIDE;

        boolean failsLate() {
            return this == LATE_ROLLBACK || hasNewTransaction();
        }

        boolean hasNewTransaction() {
            return this == REQUIRES_NEW || this == REQUIRES_NEW_INSIDE;
        }
    }

    /** Where the feature stands. */
    public enum Shape {
        STRAIGHT,
        /** Straight, but the route removes all properties under the feature. */
        CLEARED,
        IN_SPLIT,
        AROUND_SPLIT
    }

    public static final String NO_TRANSACTION = "NO_TRANSACTION";

    /** The caller whose transaction manager does not report its commits. */
    public static final String JMS = "JMS";

    /** The caller without a transaction manager, whose session commits by itself. */
    public static final String JMS_LOCAL = "JMS_LOCAL";

    /** The caller whose JTA manager is not in Camel's registry, so that a new transaction counts as joined. */
    public static final String JTA_UNBOUND = "JTA_UNBOUND";

    public static List<TwinCase> allOf(String caller) {
        List<TwinCase> cases = new ArrayList<>();
        for (Feature feature : Feature.values()) {
            for (Ending ending : Ending.values()) {
                for (Shape shape : Shape.values()) {
                    cases.add(new TwinCase(caller, feature, ending, shape, false));
                    cases.add(new TwinCase(caller, feature, ending, shape, true));
                }
            }
        }
        cases.removeIf(played -> !played.isTransacted() && played.ending == Ending.FAILED_COMMIT);
        cases.removeIf(played -> played.waits && played.shape == Shape.CLEARED);
        return cases;
    }

    public boolean isTransacted() {
        return !caller.equals(NO_TRANSACTION);
    }

    public int attempts() {
        return ending == Ending.COMMIT ? 1 : 2;
    }

    List<String> parts() {
        return shape == Shape.STRAIGHT || shape == Shape.CLEARED ? List.of("a") : List.of("a", "b", "c");
    }

    String order() {
        return String.join("_", parts());
    }

    /**
     * The body of the exchange that waits. Where it can, a split waits in its middle, when it has taken a lock already.
     */
    String waitingBody() {
        if (shape != Shape.IN_SPLIT) {
            return order();
        }
        return feature.hasOneName() ? "a" : "b";
    }

    /** Whether the work of a failed attempt stays. */
    boolean keepsFailedWork() {
        return ending.hasNewTransaction() || (!isTransacted() && ending != Ending.COMMIT);
    }

    /** Whether the repository must know that the failed attempt has done the work. */
    boolean marksFailedWork() {
        return feature == Feature.REPOSITORY && ending == Ending.REQUIRES_NEW && !caller.equals(JTA_UNBOUND);
    }

    /** The rows of the plain application, which show that the transactions and the fault were real. */
    List<String> plainRows() {
        List<String> rows = new ArrayList<>(parts());
        rows.add(Run.receipt(attempts()));
        if (keepsFailedWork()) {
            rows.addAll(parts());
        }
        if (!isTransacted() && attempts() > 1) {
            rows.add(Run.receipt(1));
        }
        return rows.stream().sorted().toList();
    }

    @Override
    public String toString() {
        return caller + "-" + feature + "-" + ending + "-" + shape + (waits ? "-waits" : "-free");
    }
}
