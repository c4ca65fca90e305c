// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.operate;

import io.camelredlock.component.internal.admin.monitor.PauseReport;
import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.cluster.leader.ClusterViews;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.engine.CoalescingTask;
import io.camelredlock.core.integration.Pause;
import io.camelredlock.core.services.Membership;
import io.camelredlock.core.services.Pauses;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes this member obey an operator's pauses. It passes each change of them on to the elections and the log, and keeps
 * the member's {@link PauseReceipt} up to date, from which the operator learns that the work has stopped. A look asks
 * the application's route controller, so other threads only trigger it. Thread-safe.
 */
final class PauseWatch {

    private static final Logger LOG = LoggerFactory.getLogger(PauseWatch.class);
    private static final String ACTION = "follow the pauses";

    /** How often the watch looks. It polls, because no event tells that work has ended, or that a pause has run out. */
    private static final Duration PERIOD = Duration.ofMillis(250);

    /**
     * The period of the first looks after a change of the pauses, because an idle route stops well within
     * {@link #PERIOD}.
     */
    private static final Duration QUICK_PERIOD = Duration.ofMillis(25);

    private static final int QUICK_LOOKS = 20;

    private final CamelEngine engine;
    private final ClusterViews views;
    private final Pauses pauses;
    private final Membership receipts;
    private final CoalescingTask looks = new CoalescingTask(ACTION, this::look);

    private volatile String digest = PauseReceipt.digestOf(List.of());

    // Only the looks use these fields.
    private List<Pause> obeyed = List.of();
    private boolean wasStale = true;
    private String published = "";

    PauseWatch(CamelEngine engine, ClusterViews views) {
        this.engine = engine;
        this.views = views;
        this.pauses = engine.redlock().pauses();
        this.receipts = engine.redlock().membership().group(PauseReceipt.GROUP);
    }

    void start() {
        pauses.start(this::trigger);
        engine.repeat(PERIOD, ACTION, this::trigger);
        receipts.watch(this::readIfOthersDiffer);
    }

    private void trigger() {
        looks.signal(engine::probe);
    }

    private void readIfOthersDiffer() {
        if (PauseReceipt.parseAll(receipts.members()).stream()
                .anyMatch(receipt -> !receipt.digest().equals(digest))) {
            pauses.refresh(Duration.ZERO);
        }
    }

    /**
     * Follows the pauses and publishes the receipt. It reads the pauses before the work, or the receipt could confirm a
     * pause and overlook work that began just before it.
     */
    private void look() {
        boolean isStale = pauses.isStale();
        List<Pause> now = pauses.all();
        boolean isNews = !now.equals(obeyed);
        if (isNews) {
            log(now);
            obeyed = now;
            digest = PauseReceipt.digestOf(now);
            for (int look = 1; look <= QUICK_LOOKS; look++) {
                engine.schedule(QUICK_PERIOD.multipliedBy(look), this::trigger);
            }
        }
        if (isNews || isStale != wasStale) {
            wasStale = isStale;
            views.followPauses();
        }
        List<String> working = now.stream()
                .map(Pause::name)
                .filter(name -> views.mayWorkOn(name) || engine.jobs().isRunningHere(name))
                .toList();
        String receipt = new PauseReceipt(engine.memberId(), digest, working).text();
        if (!receipt.equals(published)) {
            published = receipt;
            receipts.joinAs(receipt);
        }
    }

    private void log(List<Pause> now) {
        Set<Pause> known = Set.copyOf(obeyed);
        Set<String> names = now.stream().map(Pause::name).collect(Collectors.toSet());
        now.stream().filter(pause -> !known.contains(pause)).forEach(pause -> LOG.info("{}", new PauseReport(pause)));
        obeyed.stream()
                .map(Pause::name)
                .filter(name -> !names.contains(name))
                .forEach(name -> LOG.info("The pause of {} has ended", SafeText.quoted(name)));
    }
}
