// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs when a problem begins and ends, and bounds the lines that a flapping node causes. Safe for use by several
 * threads.
 */
public final class ProblemLog {

    private static final Logger LOG = LoggerFactory.getLogger(ProblemLog.class);
    private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int MOST_CAUSES = 32;
    private static final int MOST_RECURRENCES = 3;

    private final String subject;
    private final String failure;
    private final String recovery;
    private final Map<String, Long> loggedNanos = new LinkedHashMap<>();
    private final Set<String> loggedOnce = new HashSet<>();
    private final List<Long> recurrences = new ArrayList<>();
    private String loggedCause = "";

    /** The log shows "subject failure: cause" and later "subject recovery". */
    public ProblemLog(String subject, String failure, String recovery) {
        this.subject = subject;
        this.failure = failure;
        this.recovery = recovery;
    }

    /** Logs a lasting problem once. One that has to wait for the end of the quiet minute is logged by a later call. */
    public synchronized void failing(String cause, long nowNanos) {
        boolean isSame = cause.equals(loggedCause)
                || (ConnectionFailureText.isUnreachable(cause) && ConnectionFailureText.isUnreachable(loggedCause));
        if (!isSame && (admitLine(cause, nowNanos) || (loggedCause.isEmpty() && admitRecurrence(nowNanos)))) {
            loggedCause = cause;
            LOG.warn("{} {}: {}", subject, failure, cause);
        }
    }

    /**
     * Counts a problem that has come back, and returns whether to log it at once. One that comes back all the time is
     * not.
     */
    private boolean admitRecurrence(long nowNanos) {
        recurrences.removeIf(nanos -> nowNanos - nanos >= QUIET_NANOS);
        return recurrences.size() < MOST_RECURRENCES && recurrences.add(nowNanos);
    }

    /** Logs a passing problem. */
    public synchronized void mention(String words, long nowNanos) {
        if (admitLine(words, nowNanos)) {
            LOG.warn("{}: {}", subject, words);
        }
    }

    /** Logs a permanent problem once. */
    public synchronized void mentionOnce(String words) {
        if (loggedOnce.add(words)) {
            LOG.warn("{}: {}", subject, words);
        }
    }

    /** Logs the end of the problem, if its beginning was logged. */
    public synchronized void over() {
        if (!loggedCause.isEmpty()) {
            loggedCause = "";
            LOG.info("{} {}", subject, recovery);
        }
    }

    /** Returns true at most once a minute for the same text. */
    public synchronized boolean admitLine(String words, long nowNanos) {
        Long logged = loggedNanos.get(words);
        if (logged != null && nowNanos - logged < QUIET_NANOS) {
            return false;
        }
        loggedNanos.remove(words); // Inserting it again makes it the newest entry.
        loggedNanos.put(words, nowNanos);
        if (loggedNanos.size() > MOST_CAUSES) {
            loggedNanos.remove(loggedNanos.keySet().iterator().next());
        }
        return true;
    }
}
