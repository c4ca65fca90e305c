// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.core.Call;
import io.camelredlock.core.Command;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Resource.Space;
import io.camelredlock.core.Token;
import io.camelredlock.core.Verb;
import io.camelredlock.jedis.internal.connection.TroubleLog;
import java.security.SecureRandom;
import java.util.List;

/**
 * Tracks whether a node grants locks. After a refusal only a grant proves recovery, because a server that is out of memory
 * still answers releases. The node's thread therefore acquires and releases a trial lock. Confined to that thread.
 */
public final class GrantCheck {

    /** The name of the trial lock. */
    public static final String NAME = "camel-redlock-trial";

    private static final long TRIAL_MILLIS = 1_000;

    private final TroubleLog trouble;
    private final long periodNanos;
    private final SecureRandom random = new SecureRandom();
    private Space space = Space.LOCK;
    private boolean isRefusing;
    private boolean isDoubtful;
    private String remark = "";
    private long triedNanos;

    /** A refusing node gets about one trial per period. */
    GrantCheck(TroubleLog trouble, long periodNanos) {
        this.trouble = trouble;
        this.periodNanos = periodNanos;
    }

    void granted() {
        isRefusing = false;
        trouble.over();
    }

    /** The server refused the command for a reason that applies to every grant. */
    void refused(Command asked, String reason, long nowNanos) {
        if (asked.verb() == Verb.ACQUIRE) {
            space = asked.resources().get(0).space();
        }
        isRefusing = true;
        remark = "";
        trouble.failing(reason, nowNanos);
    }

    /** Requests a trial after another failure. The remark is logged only if the trial succeeds, so that no cause appears twice. */
    void doubt(String newRemark) {
        isDoubtful = true;
        remark = newRemark;
    }

    /** A new connection clears every problem except a refusal to grant. */
    void connected() {
        isDoubtful |= isRefusing;
        if (!isRefusing) {
            trouble.over();
        }
    }

    boolean isDue(long nowNanos) {
        return isDoubtful || (isRefusing && nowNanos - triedNanos >= periodNanos / 2);
    }

    /** A grant and its release, to be sent together. */
    List<Call> trial(long nowNanos) {
        isDoubtful = false;
        triedNanos = nowNanos;
        Resource name = new Resource(space, NAME);
        Token token = new Token(String.format("%016x%016x", random.nextLong(), random.nextLong()));
        return List.of(call(Verb.ACQUIRE, name, token, List.of(0L)), call(Verb.UNDO, name, token, List.of()));
    }

    /** Ends the trial and logs the pending remark. */
    void tried(long nowNanos) {
        if (!remark.isEmpty()) {
            trouble.mention(remark, nowNanos);
            remark = "";
        }
    }

    private static Call call(Verb verb, Resource name, Token token, List<Long> fences) {
        Call call = new Call(new Command(verb, List.of(name), List.of(token), TRIAL_MILLIS, fences, ""), answer -> {});
        call.begin();
        return call;
    }
}
