// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.TroubleLog;
import io.camelredlock.jedis.internal.script.ClusterId;
import io.camelredlock.jedis.internal.script.MaintenanceCalls;
import io.camelredlock.jedis.internal.script.NodeSettings;
import io.camelredlock.jedis.internal.script.ScriptReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * What the clients of one node tell each other of themselves by way of it, as far as that is not refused by its configuration
 * (S-N3): their takeover, as a classic one does not wait for holders that rely on it; and their nodes, if they name the cluster
 * themselves, so that the name does not change with the nodes. For the thread of the node; what it found is read by all.
 */
public final class PeerSettings {

    private static final String TAKEOVER = "takeover ";
    private static final String NODES = "nodes ";
    private static final Duration SHORTEST_PERIOD = Duration.ofSeconds(1);

    /** So many times a client may miss its turn before it is forgotten. */
    private static final int REMEMBERED_PERIODS = 6;

    private final MaintenanceCalls scripts;
    private final TroubleLog trouble;
    private final List<String> ours;
    private final List<String> accepted;
    private final boolean isWanted;
    private final long periodNanos;
    private long nextNanos;
    private boolean isBegun;
    private volatile String remark = "";

    public PeerSettings(NodeSettings settings, TroubleLog trouble) {
        this.scripts = new MaintenanceCalls(settings.keys());
        this.trouble = trouble;
        this.ours = new ArrayList<>(
                List.of(TAKEOVER + settings.engine().takeover().name().toLowerCase(Locale.ROOT)));
        this.accepted = new ArrayList<>();
        if (ClusterId.isGiven(settings.jedis())) {
            ours.add(NODES + String.join(",", ClusterId.names(settings.jedis().nodes())));
            accepted.add(
                    NODES + String.join(",", ClusterId.names(settings.jedis().previousNodes())));
        }
        this.isWanted = !settings.jedis().proxy();
        Duration half = settings.engine().longestMaxTtl().dividedBy(2);
        this.periodNanos = (half.compareTo(SHORTEST_PERIOD) > 0 ? half : SHORTEST_PERIOD).toNanos();
    }

    /** In what they differ; empty if they do not. */
    public String remark() {
        return remark;
    }

    public boolean isDue(long nowNanos) {
        return isWanted && (!isBegun || nowNanos - nextNanos >= 0);
    }

    /** Notes what we say, and reads what the others do. False if the node refused it. */
    public boolean look(NodeConnection connection, long nowNanos) {
        isBegun = true;
        nextNanos = nowNanos + periodNanos;
        connection.sendCommand(scripts.exchangeSettings(ours, REMEMBERED_PERIODS * periodNanos / 1_000_000));
        connection.flush();
        Object reply = connection.read();
        List<String> others = ScriptReply.of(reply)
                .rest()
                .lines()
                .filter(note -> !ours.contains(note) && !accepted.contains(note))
                .toList();
        String takeovers =
                difference(TAKEOVER, others, "together they are no safer than the weakest, so set the same everywhere");
        String lists = difference(
                NODES,
                others,
                "unless those are the same servers, two may hold at once; change nodes by previousNodes");
        remark = Stream.of(takeovers, lists).filter(words -> !words.isEmpty()).collect(Collectors.joining("; "));
        if (!takeovers.isEmpty()) {
            trouble.mention(takeovers, nowNanos);
        }
        if (!lists.isEmpty()) {
            trouble.mentionOnce(lists); // which may be as it should be
        }
        return !(reply instanceof JedisDataException);
    }

    private String difference(String about, List<String> others, String advice) {
        String elsewhere = said(about, others);
        return elsewhere.isEmpty()
                ? ""
                : "its clients differ in " + about.strip() + ": here " + said(about, ours) + ", elsewhere " + elsewhere
                        + "; " + advice;
    }

    private static String said(String about, List<String> notes) {
        return notes.stream()
                .filter(note -> note.startsWith(about))
                .map(note -> note.substring(about.length()))
                .collect(Collectors.joining(" and "));
    }
}
