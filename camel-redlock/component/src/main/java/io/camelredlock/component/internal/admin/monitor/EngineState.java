// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import io.camelredlock.core.NodeReport;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.TakeoverDelay;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Whether an engine can grant locks now, and if not, why. It is the part of each {@link EngineReport} that tells
 * operators about the nodes. Contains no secrets.
 *
 * @param nodes the state of each node: {@code ok}, or the reason why it does not vote
 * @param takeoverWait the wait of a lock that is requested now, if any
 * @param takeoverPending how many callers gave up because such a wait was longer than their timeout
 * @param failover whether leaders and locks would go on if the only node failed over now; empty with several nodes and
 *     in {@code classic}
 */
public record EngineState(
        String member,
        boolean quorum,
        Map<String, String> nodes,
        Optional<TakeoverDelay> takeoverWait,
        long takeoverPending,
        Optional<Failover> failover) {

    /** {@code obstacle} names the option or the members that would keep a roll call from ending the takeover wait. */
    public record Failover(Optional<String> obstacle) {

        Map<String, Object> asMap() {
            Map<String, Object> map = new LinkedHashMap<>();
            map.put("leaderSurvives", obstacle.isEmpty());
            map.put("locksSurvive", obstacle.isEmpty());
            obstacle.ifPresent(why -> map.put("obstacle", why));
            return map;
        }

        String describe() {
            return obstacle.map(why -> "a leader would lose its term, and locks would have the whole takeover wait: "
                            + SafeText.line(why))
                    .orElse("a leader would keep its term; locks would go on within seconds");
        }
    }

    static EngineState of(Redlock redlock, long takeoverPending) {
        Map<String, String> nodes = new LinkedHashMap<>();
        for (NodeReport node : redlock.nodes()) {
            nodes.put(node.name(), node.condition() + (node.remark().isEmpty() ? "" : ", but " + node.remark()));
        }
        boolean isConcerned = nodes.size() == 1 && redlock.options().takeover().mayWait();

        return new EngineState(
                redlock.options().memberId(),
                redlock.hasQuorum(),
                nodes,
                redlock.takeoverDelay(),
                takeoverPending,
                isConcerned ? Optional.of(new Failover(redlock.failoverObstacle())) : Optional.empty());
    }

    /** The state of an engine that is not open. */
    public static EngineState closed(String member) {
        return new EngineState(member, false, Map.of(), Optional.empty(), 0, Optional.empty());
    }

    /** An open engine has at least one node. */
    boolean isOpen() {
        return !nodes.isEmpty();
    }

    /** The cause of the wait and the option that shortens it; empty if no wait is due. */
    public String waitMessage() {
        return takeoverWait.map(TakeoverDelay::message).orElse("");
    }

    /** How long every new holder waits now. */
    public long waitMillis() {
        return takeoverWait
                .filter(TakeoverDelay::everyLock)
                .map(due -> due.remaining().toMillis())
                .orElse(0L);
    }

    Map<String, Object> asMap() {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("member", member);
        map.put("quorum", quorum);
        map.put("nodes", nodes);
        takeoverWait.ifPresent(due -> map.put("takeoverWait", asMap(due)));
        map.put("takeoverPending", takeoverPending);
        failover.ifPresent(outlook -> map.put("failover", outlook.asMap()));
        return map;
    }

    private static Map<String, Object> asMap(TakeoverDelay due) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("cause", Meters.word(due.cause()));
        map.put("remainingMillis", due.remaining().toMillis());
        map.put("everyLock", due.everyLock());
        map.put("message", due.message());
        return map;
    }

    /** Describes the engine in several lines. The owner adds its own state to the first. */
    String describe(String owner) {
        String votes = quorum ? ", quorum" : ", NO QUORUM";
        StringBuilder text = new StringBuilder(
                "member " + SafeText.line(member) + (isOpen() ? votes : ", starting or stopped") + owner + "\n");
        nodes.forEach((node, state) -> text.append("  node " + SafeText.line(node + ": " + state) + "\n"));
        takeoverWait.ifPresent(due -> text.append("  takeover wait: " + due.message() + "\n"));
        failover.ifPresent(outlook -> text.append("  in a fail-over " + outlook.describe() + "\n"));
        if (takeoverPending > 0) {
            text.append("  attempts that gave up before a takeover wait: " + takeoverPending + "\n");
        }
        return text.toString();
    }
}
