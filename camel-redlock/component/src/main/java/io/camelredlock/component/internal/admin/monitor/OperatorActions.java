// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import io.camelredlock.component.internal.support.engine.JobRegistry;
import io.camelredlock.core.ForcedRelease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Resource;
import io.camelredlock.core.integration.HeldLock;
import io.camelredlock.core.integration.LockList;
import io.camelredlock.core.recipes.JobStatus;
import io.camelredlock.core.recipes.ScheduledJob;
import io.camelredlock.core.services.Admin;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets an operator see who holds a lock on any member, free a stuck lock, or run a job's tick again. JMX and
 * {@code RedlockAdmin} share these requests, which wait for Redis. A name is that of a lock, or that of work which runs
 * once, such as a tick or a file.
 */
public record OperatorActions(Redlock redlock, JobRegistry jobs, OperatorActionLog log) {

    public Map<String, Object> holder(String name) {
        return holders(name).findFirst().map(OperatorActions::asMap).orElseGet(() -> start(name, false));
    }

    public Map<String, Object> list(int limit) {
        LockList found = redlock.admin().locks(limit);
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("locks", found.locks().stream().map(OperatorActions::asMap).toList());
        map.put("truncated", found.isTruncated());
        return map;
    }

    /**
     * Frees the lock if it still has this grant, and returns a sentence for the operator.
     *
     * @throws IllegalStateException if the lock is free or has another grant
     */
    public String free(String name, String grant) {
        Resource.lock(name); // refuses an illegal name before it is logged
        String lock = "lock " + SafeText.quoted(name);
        log.asked("free " + lock + " with grant " + SafeText.quoted(grant));
        ForcedRelease removed = log.attempt(() -> remove(name, grant));
        if (!removed.wasHeld()) {
            throw log.refused("Nobody holds " + lock + " under this grant any more, so nothing was freed.");
        }
        return "Freed " + lock + ". Its holder loses it at the next extension.";
    }

    /** Reads local state only. */
    public static List<Map<String, Object>> jobsOf(JobRegistry jobs) {
        return jobs.statuses().stream().map(OperatorActions::asMap).toList();
    }

    /** Has one member run the latest tick of the job again, and returns a sentence for the operator. */
    public String runAgain(String name) {
        ScheduledJob job = jobs.find(name)
                .orElseThrow(() -> new IllegalArgumentException("This member has no job " + SafeText.quoted(name)
                        + ". It has "
                        + jobs.statuses().stream()
                                .map(known -> SafeText.quoted(known.name()))
                                .toList() + "."));
        log.asked("run the latest tick of job " + SafeText.quoted(name) + " again");
        return "One member will run tick " + log.attempt(job::runAgain) + " of job " + SafeText.quoted(name)
                + " again.";
    }

    private ForcedRelease remove(String name, String grant) {
        Resource resource = holders(name)
                .filter(held -> held.resource().space() != Resource.Space.LOCK
                        && held.grant().equals(grant))
                .map(HeldLock::resource)
                .findFirst()
                .orElse(Resource.lock(name));
        return redlock.admin().forceRelease(resource, grant);
    }

    /**
     * Finds the holders of a name, both as a lock and as work that runs once. The names of such work have the form
     * NAME:KEY.
     */
    private Stream<HeldLock> holders(String name) {
        Admin admin = redlock.admin();
        Stream<Resource.Space> spaces = name.contains(":")
                ? Stream.of(Resource.Space.LOCK, Resource.Space.ONCE)
                : Stream.of(Resource.Space.LOCK);
        return spaces.map(space -> admin.holder(new Resource(space, name))).flatMap(Optional::stream);
    }

    private static Map<String, Object> asMap(HeldLock held) {
        Map<String, Object> map = start(held.resource().name(), true);
        map.put("member", held.memberId());
        map.put("claim", held.isClaim());
        map.put("grant", held.grant());
        held.since()
                .ifPresent(since ->
                        map.put("since", since.truncatedTo(ChronoUnit.SECONDS).toString()));
        map.put("fencingToken", held.fencingToken().orElse(0));
        map.put(
                "remainingMillis",
                held.remaining().equals(LeaseRequest.FOREVER)
                        ? -1
                        : held.remaining().toMillis());
        return map;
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

    private static Map<String, Object> start(String name, boolean isHeld) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("name", name);
        map.put("held", isHeld);
        return map;
    }
}
