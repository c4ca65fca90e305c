// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.services.Marks;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.camel.RuntimeCamelException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The wait of one exchange for one key. Not thread-safe.
 *
 * <p>A batch keeps the keys of its parts until it ends, so two batches can wait for each other. An exchange that waits
 * while it keeps keys therefore raises a counter for the key it wants, once a second. It gives up if it sees the
 * counter of one of its own keys rise, and that key sorts after the one it wants. Every cycle of waits has such an
 * exchange, and a cycle of two has exactly one. A batch whose keys nobody wants keeps the whole timeout.
 */
final class KeyWait {

    /** The name on Redis under which the exchanges of all repositories count their waits for a key. */
    private static final String WANTED = "#wanted";

    private static final Duration COUNTER_RETENTION = Duration.ofMinutes(1);
    private static final long LONG_WAIT_MILLIS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(KeyWait.class);

    private final RepositorySettings settings;
    private final Redlock redlock;
    private final String key;
    private final Supplier<List<String>> keptKeys;
    private final long start;
    private final Map<String, Long> counters = new HashMap<>();
    private boolean logged;

    KeyWait(RepositorySettings settings, Redlock redlock, String key, Supplier<List<String>> keptKeys) {
        this.settings = settings;
        this.redlock = redlock;
        this.key = key;
        this.keptKeys = keptKeys;
        this.start = redlock.ticker().nanosNotAhead();
    }

    /** Runs once a second while the exchange waits. Throws a wrapped {@link TimeoutException} to end a deadlock. */
    void check() {
        long waited = TimeUnit.NANOSECONDS.toMillis(redlock.ticker().nanosNotAhead() - start);
        if (!logged && waited >= LONG_WAIT_MILLIS) {
            logged = true;
            LOG.warn(
                    "A message has waited {} ms for {}, which is in progress or cannot be granted yet. It fails after {} ms"
                            + " (option timeout)",
                    LONG_WAIT_MILLIS,
                    describe(key),
                    settings.timeout());
        }
        List<String> kept = keptKeys.get();
        Optional<String> wanted = kept.isEmpty() ? Optional.empty() : findWanted(kept);
        if (wanted.isPresent()) {
            throw new RuntimeCamelException(new TimeoutException("Gave up waiting for " + describe(key)
                    + " to end a deadlock: this exchange keeps "
                    + describe(wanted.get()) + " until its shareUnitOfWork, transaction or route ends, and another"
                    + " exchange waits for that. Deliver the message again, or sort the parts by their keys"));
        }
    }

    /**
     * Looks for a deadlock. Returns a key that this exchange keeps, that sorts after the one it wants, and for which
     * another exchange has been waiting since the last call.
     */
    private Optional<String> findWanted(List<String> kept) {
        Marks marks = redlock.marks(WANTED, COUNTER_RETENTION);
        try {
            marks.write(counterOf(key), marks.read(counterOf(key)).orElse(0) + 1);
            List<String> later =
                    kept.stream().filter(own -> own.compareTo(key) > 0).toList();
            Map<String, OptionalLong> counts =
                    marks.readAll(later.stream().map(this::counterOf).toList());
            for (String own : later) {
                OptionalLong count = counts.get(counterOf(own));
                if (count != null && updateAndCheckRise(own, count.orElse(0))) {
                    return Optional.of(own);
                }
            }
        } catch (RedlockException unavailable) {
            LOG.debug("Cannot look for a deadlock in this turn", unavailable);
        }
        return Optional.empty();
    }

    private boolean updateAndCheckRise(String own, long count) {
        Long before = counters.put(own, count);
        return before != null && count > before;
    }

    private String counterOf(String wanted) {
        return settings.name() + ":" + wanted;
    }

    private String describe(String named) {
        return "the key " + SafeText.line(counterOf(named));
    }
}
