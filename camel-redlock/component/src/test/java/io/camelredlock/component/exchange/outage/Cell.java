// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * One case of the matrix.
 *
 * @param isSlow whether a step lasts until its lease is lost; otherwise short steps work through a backlog
 */
record Cell(Event event, Inlet inlet, Feature feature, boolean isSlow) {

    enum Feature {
        MASTER,
        LEADERSHIP_POLICY,
        LOCK,
        LOCK_POLICY,
        PERMITS,
        REPOSITORY
    }

    static List<Cell> all() {
        return Stream.of(Event.values())
                .flatMap(event -> Stream.of(Inlet.values())
                        .flatMap(inlet -> Stream.of(Feature.values())
                                .flatMap(feature ->
                                        Stream.of(false, true).map(slow -> new Cell(event, inlet, feature, slow)))))
                .filter(cell -> !(cell.isLed() && cell.inlet == Inlet.SEDA_WAY_ROUND)) // its way round is a broker
                .filter(cell -> !(cell.feature == Feature.REPOSITORY && cell.inlet == Inlet.PRE_MOVE)) // refused
                .toList();
    }

    boolean isLed() {
        return feature == Feature.MASTER || feature == Feature.LEADERSHIP_POLICY;
    }

    /** Whether the source forgets a failed item, and no handler stores it. */
    boolean forgets() {
        return !inlet.advice.isEmpty();
    }

    /** No other member can read the seda: queue of a former leader, so all of it is in flight. */
    boolean losesQueue() {
        return isLed() && inlet == Inlet.SEDA;
    }

    /** Whether the source is given the item. */
    boolean gets(int item) {
        if (item < Referee.FIRST_LATE) {
            return !isSlow || item <= 3; // those behind a slow step use up their timeout while Redis is well
        }
        return item == Referee.BAD ? inlet.getsBadInput() : !losesQueue();
    }

    /**
     * How many members run the route. If two poll a folder without a read lock, Camel's second {@code preMove} can
     * delete the file. {@code MovedFileIT} tests the cases in which we prevent that.
     */
    int members() {
        return inlet == Inlet.PRE_MOVE && !isLed() ? 1 : 2;
    }

    /** How many members may get each item even without an outage. A lock does not divide a folder or a table. */
    int readers() {
        boolean isShared =
                isLed() ? inlet.kind.equals("seda") : feature != Feature.REPOSITORY && inlet.kind.matches("file|sql");
        return isShared ? members() : 1;
    }

    String name() {
        return (event + "_" + inlet + "_" + feature + (isSlow ? "_slow" : "_backlog")).toLowerCase(Locale.ROOT);
    }
}
