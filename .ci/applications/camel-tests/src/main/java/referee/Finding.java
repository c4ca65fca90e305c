// SPDX-License-Identifier: Apache-2.0
package referee;

/** One observation about a test, as a line of the worker's report. */
record Finding(Kind kind, String testClass, String test, String detail) {

    enum Kind {
        PASSED,
        FAILED,
        NOT_STARTED,
        /** A busy machine may explain it: a lease was lost, work still holds one, or the test has not ended. */
        LATE,
        THROWN,
        LEASE_LEFT,
        /** A lease is left, in a route where Camel may drop an exchange without completing it. */
        DROPPED,
        /** A step of the test itself blocks for good, and so rightly keeps its lease. */
        STILL_WORKING
    }

    static Finding parse(String line) {
        String[] fields = line.split("\t", 4);
        return new Finding(Kind.valueOf(fields[0]), fields[1], fields[2], fields[3]);
    }

    String id() {
        return testClass + "#" + test;
    }

    /** No second run can excuse these, so a rare race counts too. */
    boolean isCertain() {
        return kind == Kind.THROWN || kind == Kind.LEASE_LEFT;
    }

    /** With a feature, many tests fail only because they count steps, headers or threads. */
    boolean isSuspectIn(Pass pass) {
        return kind == Kind.NOT_STARTED || kind == Kind.LATE || (kind == Kind.FAILED && !pass.hasFeature());
    }

    @Override
    public String toString() {
        return String.join("\t", kind.name(), testClass, test, detail.replaceAll("\\s+", " "));
    }
}
