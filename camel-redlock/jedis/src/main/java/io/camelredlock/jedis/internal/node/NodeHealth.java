// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.core.Resource;
import io.camelredlock.core.Resource.Space;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.internal.connection.NodeSettings;
import io.camelredlock.jedis.internal.connection.ProblemLog;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells operators what is wrong with a node, and tracks whether its server grants locks. After a refusal only a grant
 * proves recovery, because a server that is out of memory still answers releases. The node's thread therefore acquires
 * and releases a trial lock. Confined to that thread, except for {@link #refusal}, {@link #evictions} and the methods
 * that only log.
 */
final class NodeHealth {

    static final String TRIAL_LOCK = "camel-redlock-trial";

    private static final long TRIAL_MILLIS = 1_000;

    private final ProblemLog log;
    private final NodeSettings settings;
    private final EvictionWarnings evictions;
    private final SecureRandom random = new SecureRandom();
    private volatile @Nullable String refusal;
    private Space space = Space.LOCK;
    private boolean isTrialRequested;
    private String warningAfterTrial = "";
    private long triedNanos;

    NodeHealth(ProblemLog log, NodeSettings settings) {
        this.log = log;
        this.settings = settings;
        this.evictions = new EvictionWarnings(log, settings.engine().longestMaxTtl());
    }

    EvictionWarnings evictions() {
        return evictions;
    }

    /** Why the server grants no locks, although it is connected. */
    Optional<String> refusal() {
        return Optional.ofNullable(refusal);
    }

    /** Logs why the node cannot grant locks. */
    void logFailure(String cause) {
        log.failing(cause, now());
    }

    void warn(String text) {
        log.mention(text, now());
    }

    void warnOnce(String text) {
        log.mentionOnce(text);
    }

    /** Returns true at most once a minute for the same text. */
    boolean admitLine(String text) {
        return log.admitLine(text, now());
    }

    void granted() {
        log.over();
        refusal = null;
    }

    /** The server refused the command for a reason that applies to every grant. */
    void refused(Command asked, String reason) {
        if (asked.verb() == Verb.ACQUIRE) {
            space = asked.resources().getFirst().space();
        }
        refusal = reason;
        warningAfterTrial = "";
        logFailure(reason);
    }

    /**
     * Requests a trial lock, which shows whether the server still grants, after another command has failed. The warning
     * is logged only if the trial succeeds, so that no cause appears twice.
     */
    void requestTrial(String warning) {
        isTrialRequested = true;
        warningAfterTrial = warning;
    }

    /** A new connection ends every problem except a refusal to grant. */
    void connected() {
        if (refusal == null) {
            log.over();
        } else {
            isTrialRequested = true;
        }
    }

    /** Whether to try a lock of our own now. A node that refuses grants gets about one such trial per check. */
    boolean isTrialDue(long nowNanos) {
        return isTrialRequested || (refusal != null && nowNanos - triedNanos >= settings.checkPeriodNanos() / 2);
    }

    /**
     * Passes a grant and its release to {@code exchange}, which sends them together and reports their answers to this
     * object.
     */
    void runTrial(Consumer<List<Call>> exchange) {
        isTrialRequested = false;
        triedNanos = now();
        Resource name = new Resource(space, TRIAL_LOCK);
        Token token = new Token(String.format("%016x%016x", random.nextLong(), random.nextLong()));
        exchange.accept(List.of(call(Verb.ACQUIRE, name, token, List.of(0L)), call(Verb.UNDO, name, token, List.of())));
        if (!warningAfterTrial.isEmpty()) {
            warn(warningAfterTrial);
            warningAfterTrial = "";
        }
    }

    private long now() {
        return settings.ticker().nanosNotAhead();
    }

    private static Call call(Verb verb, Resource name, Token token, List<Long> fences) {
        Call call = new Call(new Command(verb, List.of(name), List.of(token), TRIAL_MILLIS, fences, ""), _ -> {});
        call.begin();
        return call;
    }
}
