// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.operate;

import io.camelredlock.component.internal.admin.monitor.OperatorActionLog;
import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.cluster.leader.ClusterViews;
import io.camelredlock.component.internal.cluster.leader.NamespaceElection;
import io.camelredlock.core.Resource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets an operator change this member's part in one election: resign, abandon, disable or enable. JMX,
 * {@code RedlockAdmin} and the {@link ActionRelay} share this class, so they check, log and answer alike. Each action
 * returns a sentence for the operator.
 */
public record NamespaceActions(NamespaceElection election, OperatorActionLog log) {

    private static final Duration RESIGNED_FOR = Duration.ofSeconds(1);
    private static final String IF_IT_HANGS = " If that work hangs, send abandon.";

    /** Finds the namespace among those of a cluster service, if there is one. */
    public static NamespaceActions of(Optional<ClusterViews> views, String name, OperatorActionLog log) {
        Stream<String> known = views.stream().flatMap(found -> found.namespaces().stream());
        return views.flatMap(found -> found.peek(name))
                .map(election -> new NamespaceActions(election, log))
                .orElseThrow(() -> new IllegalArgumentException("This member has no namespace " + SafeText.quoted(name)
                        + ". It has " + known.map(SafeText::quoted).toList() + "."));
    }

    /** Refuses a name that no member can have. A JMX client may send null. */
    static void checkName(@Nullable String name) {
        if (name == null || name.isBlank() || name.getBytes(StandardCharsets.UTF_8).length > Resource.MAX_BYTES) {
            throw new IllegalArgumentException(
                    "name must not be blank, or take over " + Resource.MAX_BYTES + " bytes of UTF-8.");
        }
    }

    /** Refuses if this member does not lead. */
    public String resign() {
        if (!resignIfLeading()) {
            Optional<String> work = election.waitsFor();
            if (work.isPresent()) {
                return "This member is already draining " + name() + ", and waits for " + work.get() + "."
                        + IF_IT_HANGS;
            }
            throw refusalOfFollower();
        }
        return "This member gives up " + name() + " when its running work has finished, and then competes again."
                + IF_IT_HANGS;
    }

    /** Refuses if this member neither leads, drains nor claims. */
    public String abandon() {
        log.asked("abandon " + name());
        if (!election.abandonWork()) {
            throw refusalOfFollower();
        }
        return "This member has abandoned " + name() + ", and another can lead when its lease has expired."
                + " The work may still run beside the next leader.";
    }

    private IllegalStateException refusalOfFollower() {
        return log.refused("This member does not lead " + name() + "."
                + election.leaderId()
                        .map(leader -> " Send the request to the leader, " + SafeText.line(leader) + ".")
                        .orElse(""));
    }

    public boolean resignIfLeading() {
        log.asked("resign as leader of " + name());
        boolean leads = election.isLeading();
        election.resign(RESIGNED_FOR);
        return leads;
    }

    public String disable() {
        log.asked("disable " + name());
        election.setDisabled(true);
        return "This member does not compete for " + name() + " until you enable it or restart the member.";
    }

    public String enable() {
        log.asked("enable " + name());
        election.setDisabled(false);
        return "This member competes for " + name() + (election.isPaused() ? " once its pause has ended." : " again.");
    }

    private String name() {
        return SafeText.quoted(election.namespace());
    }
}
