// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.operate;

import io.camelredlock.component.internal.admin.monitor.OperatorActionLog;
import io.camelredlock.component.internal.admin.monitor.PauseReport;
import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.cluster.leader.ClusterViews;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.options.Durations;
import io.camelredlock.component.internal.support.routes.UnawaitedWork;
import io.camelredlock.core.Resource;
import io.camelredlock.core.integration.Pause;
import io.camelredlock.core.recipes.JobStatus;
import io.camelredlock.core.services.Membership;
import io.camelredlock.core.services.Pauses;
import io.camelredlock.core.spi.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets an operator pause a namespace or job on all members, resume it, and ask whether its work has really stopped
 * everywhere. These requests wait for Redis. {@link ClusterActions} explains how the members obey and confirm a pause.
 */
public record PauseActions(CamelEngine engine, ClusterViews views, OperatorActionLog log) {

    private static final Logger LOG = LoggerFactory.getLogger(PauseActions.class);
    private static final String LOST_TICKS = " This namespace is also the label of a oncePerTick step with lockName."
            + " That step skips each tick that reaches it meanwhile, and those ticks are lost.";

    /** Pauses the namespace or job on all members, and returns a sentence for the operator. */
    public String pause(String name, String reason, @Nullable String duration) {
        Duration length = duration == null || duration.isBlank() ? null : parse(duration);
        Pauses.check(name, reason, length);
        requireKnown(name);
        log.asked("pause " + SafeText.quoted(name) + " on all members");
        Pause pause = log.attempt(() -> pauses().pause(name, reason, log.caller(), length));
        absenceOf(name)
                .ifPresent(
                        absence -> LOG.warn("{} The operator's pause stops nothing here, so check the name.", absence));
        return "The members pause " + SafeText.quoted(name) + " until "
                + pause.until().map(Instant::toString).orElse("you resume it")
                + ". Running work finishes first, so ask pauseStatus until its state is paused."
                + warningOf(name).map(" "::concat).orElse("")
                + (isNamespace(name) && jobRoutes().computesNames(name) ? LOST_TICKS : "");
    }

    /**
     * Parses a duration, and refuses a bare number. Options read that as milliseconds, but an operator who sends 3600
     * means an hour.
     */
    private static Duration parse(String duration) {
        String refusal =
                "duration must be a number with a unit, such as 90m or 2h, but is " + SafeText.quoted(duration) + ".";
        if (duration.chars().noneMatch(Character::isLetter)) {
            throw new IllegalArgumentException(refusal);
        }
        try {
            return Durations.parse("duration", duration);
        } catch (IllegalArgumentException unreadable) {
            throw new IllegalArgumentException(refusal, unreadable);
        }
    }

    /** Ends the pause on all members, and returns a sentence for the operator. */
    public String resume(String name) {
        requireKnown(name);
        log.asked("resume " + SafeText.quoted(name) + " on all members");
        boolean wasPaused = log.attempt(() -> pauses().resume(name));
        return SafeText.quoted(name) + (wasPaused ? " is resumed." : " was not paused.");
    }

    /**
     * Returns the state of the pause: {@code active}, {@code pausing} or {@code paused}. Scripts wait with
     * {@code grep -q paused}, so only the final state may have that word, and no warning or error.
     */
    public Map<String, Object> status(String name) {
        requireKnown(name);
        Waiting.on(pauses().refresh(Duration.ZERO));
        List<Pause> all = pauses().all();
        Map<String, Object> status = new LinkedHashMap<>();
        status.put("name", name);
        status.put("state", "active");
        all.stream().filter(pause -> pause.name().equals(name)).findAny().ifPresent(pause -> {
            Map<String, String> waitsFor = waitsFor(name, PauseReceipt.digestOf(all));
            status.put("state", waitsFor.isEmpty() ? "paused" : "pausing");
            status.putAll(new PauseReport(pause).asMap());
            status.put("waitsFor", waitsFor);
        });
        warningOf(name).ifPresent(warning -> status.put("warning", warning));
        return status;
    }

    /**
     * Returns the members that the pause still waits for, each with the reason. It reads the holders after the
     * receipts, because a run that begins after its member's receipt had its lock before.
     */
    private Map<String, String> waitsFor(String name, String digest) {
        Membership cluster = engine.redlock().membership();
        Set<String> members = new HashSet<>(Waiting.on(cluster.read()));
        members.add(engine.memberId()); // if Redis refuses all entries, the empty lists must not pass for consent
        Set<String> receipts = Waiting.on(cluster.group(PauseReceipt.GROUP).read());
        Map<String, String> waitsFor = PauseReceipt.waitsFor(name, digest, members, PauseReceipt.parseAll(receipts));
        for (Resource lease : leasesOf(name)) {
            engine.redlock()
                    .admin()
                    .holder(lease)
                    .ifPresent(held -> waitsFor.put(held.memberId(), PauseReceipt.WORKING));
            if (pauses().mayHaveForgottenHolder(lease)) {
                waitsFor.put("redis", "takeoverWait");
            }
        }
        return waitsFor;
    }

    /**
     * Returns the leases whose holders the pause waits for. For a namespace that is only its leadership, because an
     * ordinary lock of the same name does not pause. A name that this member lacks may be of either kind.
     */
    private List<Resource> leasesOf(String name) {
        if (isNamespace(name) == isJob(name)) {
            return List.of(Resource.leadership(name), Resource.lock(name));
        }
        return List.of(isJob(name) ? Resource.lock(name) : Resource.leadership(name));
    }

    /**
     * Refuses a name that this member does not know. One that was once paused stays known, so that an operator can
     * resume it after its route has been removed.
     */
    private void requireKnown(String name) {
        NamespaceActions.checkName(name);
        absenceOf(name).ifPresent(absence -> {
            Waiting.on(pauses().refresh(Duration.ZERO));
            if (pauses().latest(name).isEmpty()) {
                throw new IllegalArgumentException(absence);
            }
        });
    }

    /** Says that this member lacks the name, if it does. Other members may have it. */
    private Optional<String> absenceOf(String name) {
        if (isNamespace(name) || isJob(name) || jobRoutes().names().anyMatch(name::equals)) {
            return Optional.empty();
        }
        Stream<String> jobs = Stream.concat(
                engine.jobs().statuses().stream().map(JobStatus::name),
                jobRoutes().names());
        Stream<String> known = Stream.concat(views.namespaces().stream(), jobs);
        return Optional.of("This member has no namespace or job with the name " + SafeText.quoted(name) + ". It has "
                + known.distinct().map(SafeText::quoted).toList() + ".");
    }

    /** Says why work may go on in the state {@code paused}, as far as this member can tell. */
    private Optional<String> warningOf(String name) {
        return absenceOf(name)
                .or(() -> Stream.concat(unseenWorkOf(name).stream(), unseenTicksOf(name).stream())
                        .reduce((work, ticks) -> work + " " + ticks));
    }

    private Optional<String> unseenTicksOf(String name) {
        return jobRoutes().computesNames(name)
                ? Optional.of("This job has lockName, so the status does not wait for a tick that has begun.")
                : Optional.empty();
    }

    private Optional<String> unseenWorkOf(String name) {
        List<String> routes = Stream.concat(
                        views.routesOf(name).stream().filter(UnawaitedWork::isShownBy),
                        jobRoutes().of(name).filter(UnawaitedWork::isShownByJob))
                .map(route -> SafeText.quoted(route.getRouteId()))
                .distinct()
                .sorted()
                .toList();
        return routes.isEmpty()
                ? Optional.empty()
                : Optional.of("The routes " + routes
                        + " of this member, or routes that they call, may leave work behind, as in"
                        + " a wire tap, aggregator or queue. The status does not wait for that work.");
    }

    private JobRoutes jobRoutes() {
        return new JobRoutes(views.context(), engine.redlock());
    }

    private boolean isNamespace(String name) {
        return views.peek(name).isPresent();
    }

    private boolean isJob(String name) {
        return engine.jobs().find(name).isPresent();
    }

    private Pauses pauses() {
        return engine.redlock().pauses();
    }
}
