// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.monitor;

import io.camelredlock.component.internal.engine.Jobs;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.recipes.JobStatus;
import io.camelredlock.core.recipes.ScheduledJob;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** An operator's requests about the scheduled jobs of one engine. */
public record JobActions(Jobs jobs, ActionLog log) {

    /** Reads local state only. */
    public static List<Map<String, Object>> asMaps(Jobs jobs) {
        return jobs.statuses().stream().map(JobActions::asMap).toList();
    }

    private static Map<String, Object> asMap(JobStatus job) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("name", job.name());
        map.put("finished", job.finished().map(Instant::toString).orElse(""));
        map.put("outcome", Meters.word(job.outcome()));
        map.put("runner", job.runner().orElse(""));
        map.put("due", job.due().map(Instant::toString).orElse(""));
        return map;
    }

    /** Returns a sentence for the operator. */
    public String runAgain(String name) {
        ScheduledJob job = jobs.find(name)
                .orElseThrow(() -> new IllegalArgumentException("This member has no job " + SafeText.quoted(name)
                        + ". It has "
                        + jobs.statuses().stream()
                                .map(known -> SafeText.quoted(known.name()))
                                .toList() + "."));
        log.asked("run the latest tick of job " + SafeText.quoted(name) + " again");
        try {
            return "One member will run tick " + job.runAgain() + " of job " + SafeText.quoted(name) + " again.";
        } catch (RedlockException | IllegalStateException failure) {
            log.failed(failure);
            throw failure;
        }
    }
}
