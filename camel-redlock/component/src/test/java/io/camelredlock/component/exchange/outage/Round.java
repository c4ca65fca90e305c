// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Takeover;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.awaitility.core.ConditionTimeoutException;

/** Runs cells side by side on two members, under one event. */
final class Round {

    private final Event event;
    private final Sources sources;
    private final boolean hasDefaults;
    private final Map<Cell, Referee> referees = new LinkedHashMap<>();
    private final List<TestMember> members = new ArrayList<>();
    private final CompletableFuture<?> leasesEnded = new CompletableFuture<>();

    Round(List<Cell> cells, Sources sources, boolean hasDefaults) {
        this.event = cells.get(0).event();
        this.sources = sources;
        this.hasDefaults = hasDefaults;
        cells.forEach(cell -> referees.put(cell, new Referee(cell, leasesEnded)));
    }

    Map<Cell, Referee> play() throws Exception {
        try (Event.Scene scene = new Event.Scene(event);
                TestMember a = member(scene, "a");
                TestMember b = member(scene, "b")) {
            members.addAll(List.of(a, b));
            start();
            put(0, 1);
            awaitAll("cells that do not start", Referee::isReady);
            Lease witness = a.service
                    .redlock()
                    .acquire(a.service.redlock().request("witness").autoExtend(true))
                    .orElseThrow();
            put(1, Referee.FIRST_LATE);
            referees.values().forEach(Referee::beginBacklog);
            awaitAll("cells that do not begin their backlog", Referee::isWorking);
            assertThat(witness.isValid()).as("leases last until the event").isTrue();
            scene.play(() -> {
                await().atMost(PATIENCE.multipliedBy(3)).until(() -> !witness.isValid());
                awaitAll("slow steps that keep their lease", Referee::hasMetEvent);
                leasesEnded.complete(null);
                put(Referee.FIRST_LATE, Referee.BAD + 1);
                return null;
            });
            awaitEnd();
            return referees;
        } finally {
            leasesEnded.complete(null);
        }
    }

    /**
     * Behind an address, the members do without a roll call, so that their shortened wait still exceeds the default
     * timeout of 30 s.
     */
    private TestMember member(Event.Scene scene, String name) throws Exception {
        TestMember member = TestMember.of(scene.nodes(), name);
        if (!hasDefaults) {
            member.service.setMaxTtl(10_000L);
            member.service.setTakeover(event == Event.ADDRESS ? Takeover.GUARDED : Takeover.ROLL_CALL);
            member.service.getConfiguration().setAddressLag(event == Event.ADDRESS ? 14_000L : 0);
        }
        sources.connect(member.context);
        return member.addService();
    }

    private void start() throws Exception {
        for (Map.Entry<Cell, Referee> entry : referees.entrySet()) {
            Cell cell = entry.getKey();
            String uri = sources.create(cell.inlet(), cell.name());
            for (TestMember member : members.subList(0, cell.members())) {
                member.route(new CellRoute(cell, uri, entry.getValue()));
            }
        }
        for (TestMember member : members) {
            member.start();
        }
    }

    private void put(int from, int to) throws Exception {
        for (int item = from; item < to; item++) {
            for (Cell cell : referees.keySet()) {
                if (cell.gets(item)) {
                    sources.put(cell.inlet(), cell.name(), item, cell.isLed() ? members : members.subList(0, 1));
                }
            }
        }
    }

    private void awaitAll(String others, Predicate<Referee> condition) {
        await().atMost(PATIENCE.multipliedBy(3))
                .untilAsserted(() -> assertThat(referees.entrySet())
                        .filteredOn(entry -> !condition.test(entry.getValue()))
                        .map(entry -> entry.getKey().name())
                        .as(others)
                        .isEmpty());
    }

    private void awaitEnd() {
        try {
            awaitAll("unfinished cells", Referee::isFinished);
        } catch (ConditionTimeoutException unfinished) {
            // The referee of each such cell names what is missing.
        }
    }
}
