// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.leader.NamespaceElection;
import io.camelredlock.component.internal.monitor.OperatorActionLog;
import io.camelredlock.component.internal.monitor.SafeText;
import java.time.Duration;
import java.util.Optional;

/** Lets an operator change this member's part in one election. Each action returns a sentence for the operator. */
record NamespaceActions(NamespaceElection election, OperatorActionLog log) {

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final String IF_IT_HANGS = " If that work hangs, send abandon.";

    /** @throws IllegalStateException if this member does not lead */
    String resign() {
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

    /** @throws IllegalStateException if this member neither leads nor drains */
    String abandon() {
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

    boolean resignIfLeading() {
        log.asked("resign as leader of " + name());
        boolean leads = election.isLeading();
        election.resign(PAUSE);
        return leads;
    }

    String disable() {
        log.asked("disable " + name());
        election.setDisabled(true);
        return "This member does not compete for " + name() + " until you enable it or restart the member.";
    }

    String enable() {
        log.asked("enable " + name());
        election.setDisabled(false);
        return "This member competes for " + name() + " again.";
    }

    private String name() {
        return SafeText.quoted(election.namespace());
    }
}
