// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.twins.shop;

import io.camelredlock.component.twins.shop.TwinCase.Ending;
import io.camelredlock.twin.Twins;
import io.camelredlock.twin.Twins.Difference;
import java.util.List;
import java.util.Set;

/** The rows of the manual's table, each with the narrowest rule that fits it. */
public final class KnownDifferences {

    private static final String ENDPOINTS = ".* property Camel(To|Failure)Endpoint";
    private static final Set<Feature> STEPS = Set.of(Feature.LOCK, Feature.PERMITS, Feature.TICK);

    private KnownDifferences() {}

    public static Twins<TwinCase> twins() {
        return new Twins<TwinCase>()
                .allow(
                        "Outside a transaction, the job may continue on another thread.",
                        KnownDifferences::isOtherThread)
                .allow(
                        "Camel's meters, `CamelToEndpoint` and `CamelFailureEndpoint` name the `redlock:` endpoint.",
                        KnownDifferences::namesOurEndpoint)
                .allow(
                        "`CamelToEndpoint` and `CamelFailureEndpoint` are `redlock` instead of empty.",
                        KnownDifferences::namesOurComponent)
                .allow(
                        "`removeProperties` keeps a few of Camel's own, such as `CamelToEndpoint`.",
                        KnownDifferences::keepsRoutingMarks)
                .allow(
                        "The sub-exchanges of a split have the property `CamelAggregationStrategy`.",
                        KnownDifferences::watchesAggregation)
                .allow(
                        "A retry skips work that was committed although the caller failed.",
                        KnownDifferences::skipsCommittedWork)
                .allow(
                        "If a JMS consumer's commit fails, what the route sent in that transaction is not sent again.",
                        KnownDifferences::losesForwardedMessages);
    }

    private static boolean isOtherThread(TwinCase played, Difference found) {
        return !played.isTransacted()
                && played.ending() != Ending.REQUIRES_NEW
                && played.feature() == Feature.TICK
                && found.aspect().endsWith(" thread-local");
    }

    private static boolean namesOurEndpoint(TwinCase played, Difference found) {
        boolean isProperty = found.aspect().matches(ENDPOINTS)
                && !found.with().isEmpty()
                && found.with().stream().allMatch(uri -> uri.startsWith("redlock:"));
        return STEPS.contains(played.feature())
                && (isProperty || found.aspect().matches("meter .* endpointName=redlock:.*"));
    }

    private static boolean namesOurComponent(TwinCase played, Difference found) {
        return played.feature() == Feature.POLICY
                && found.aspect().matches(ENDPOINTS)
                && found.without().isEmpty()
                && found.with().stream().allMatch("redlock"::equals);
    }

    private static boolean keepsRoutingMarks(TwinCase played, Difference found) {
        return played.shape() == TwinCase.Shape.CLEARED
                && played.feature() != Feature.LEADERSHIP
                && found.aspect().matches(ENDPOINTS)
                && found.without().isEmpty();
    }

    private static boolean watchesAggregation(TwinCase played, Difference found) {
        return played.parts().size() > 1 && found.aspect().endsWith(" property CamelAggregationStrategy");
    }

    private static boolean skipsCommittedWork(TwinCase played, Difference found) {
        if (played.feature() != Feature.REPOSITORY || !played.keepsFailedWork()) {
            return false;
        }
        boolean keepsEachRow = found.aspect().equals("rows")
                && found.with().containsAll(found.without())
                && found.with().size() < found.without().size();
        return keepsEachRow || isSkippedRetry(found);
    }

    private static boolean losesForwardedMessages(TwinCase played, Difference found) {
        return played.feature() == Feature.REPOSITORY
                && played.ending() == Ending.FAILED_COMMIT
                && Set.of(TwinCase.JMS, TwinCase.JMS_LOCAL).contains(played.caller())
                && (isSkippedRetry(found)
                        || (found.aspect().equals("rows") && found.with().equals(List.of(Run.receipt(2)))));
    }

    /** The retry has fewer steps, parts and transactions. The first attempt and all failures must stay as they are. */
    private static boolean isSkippedRetry(Difference found) {
        String aspect = found.aspect();
        if (aspect.startsWith("meter camel.")) {
            return !aspect.matches(".*(\\.failed|\\.failures|redeliveries|failed=true).*");
        }
        return aspect.matches("result|commits|attempt 2 (?!earlier rows).*");
    }
}
