// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.upgrade;

import static io.camelredlock.component.upgrade.StoredDataMember.report;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.camel.builder.RouteBuilder;

/** An operator's pauses of a namespace and of a job, beside one that the operator has lifted. */
final class StoredPauses implements StoredData {

    private static final List<String> PAUSED = List.of("paused", "pausedJob");
    private static final String REASON = "stocktaking";

    private final StoredDataMember member;
    private final List<String> ran = new CopyOnWriteArrayList<>();

    StoredPauses(StoredDataMember member) throws Exception {
        this.member = member;
        RouteBuilder.addRoutes(member.camel, r -> {
            for (String name : List.of("paused", "resumed")) {
                r.from("master:" + name + ":timer:" + name + "?period=200").process(exchange -> ran.add(name));
            }
            r.from("timer:job?period=1000")
                    .to("redlock:pausedJob?operation=oncePerTick")
                    .process(exchange -> ran.add("pausedJob"));
        });
    }

    @Override
    public void write() {
        RedlockAdmin admin = admin();
        PAUSED.forEach(name -> admin.pause(name, REASON, null));
        admin.pause("resumed", REASON, null);
        admin.resume("resumed");
    }

    @Override
    public void read() {
        await().atMost(PATIENCE).until(() -> ran.contains("resumed"));
        for (String name : PAUSED) {
            String status = admin().pauseStatus(name).toString();
            report(
                    "pause of " + name,
                    !ran.contains(name) && status.contains(REASON),
                    status.lines().toList());
        }
    }

    private RedlockAdmin admin() {
        return new RedlockAdmin(member.camel, null, "an operator");
    }
}
