// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.workflow;

/**
 * One step of one run of an order, as the database keeps it.
 *
 * @param order the id of the order
 * @param run the name of the run
 * @param token the fencing token of the step's lock
 * @param place the process and thread that ran the step
 */
record Entry(String order, String run, String step, long token, String place) {

    @Override
    public String toString() {
        return String.format("%-8s of %s, run %s, token %s, in %s", step, order, run, token, place);
    }
}
