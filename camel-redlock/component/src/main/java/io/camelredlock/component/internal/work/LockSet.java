// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.work;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.camelredlock.component.OnLost;
import io.camelredlock.component.internal.work.ReentryCount.LockEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The locks of one exchange, in the order of their acquisition. The parts of a split with {@code shareUnitOfWork}
 * collect thousands here, so nothing that a step asks may take longer as the set grows. Thread-safe.
 */
final class LockSet {

    /** A step asks this many of the newest leases directly. The older ones are indexed, and report their loss. */
    private static final int RECENT = 8;

    private volatile List<ExchangeLock> recent = List.of();

    @GuardedBy("this")
    private @Nullable Index older;

    /** Adds the lock, or a further entry into it. */
    synchronized void add(ExchangeLock lock) {
        if (older != null) {
            older.remove(lock);
        }
        if (recent.contains(lock)) {
            return;
        }
        List<ExchangeLock> newest = new ArrayList<>(recent);
        newest.add(lock);
        if (newest.size() > RECENT) {
            older = Objects.requireNonNullElseGet(older, () -> new Index(lock::now));
            older.add(newest.remove(0));
        }
        recent = newest;
    }

    synchronized void remove(ExchangeLock lock) {
        List<ExchangeLock> newest = new ArrayList<>(recent);
        newest.remove(lock);
        if (older != null) {
            older.remove(lock);
        }
        if (older != null && newest.isEmpty()) {
            older.takeNewest().ifPresent(newest::add);
        }
        recent = newest;
    }

    /** Returns the newest few locks. Empty only if the set is. */
    List<ExchangeLock> recent() {
        return recent;
    }

    List<ExchangeLock> all() {
        return select(index -> index.byAge.values(), lock -> true);
    }

    /** Returns the locks that have one of the names and have not ended. */
    List<ExchangeLock> touching(List<String> names) {
        return select(
                index -> names.stream()
                        .flatMap(name -> index.under(name).stream())
                        .toList(),
                lock -> lock.touches(names));
    }

    List<ExchangeLock> withLease(Object lease) {
        return select(index -> index.under(lease), lock -> lease.equals(lock.lease()));
    }

    /** Returns the locks that may have the entry. */
    List<ExchangeLock> enteredBy(LockEntry entry) {
        return select(index -> index.under(entry), lock -> true);
    }

    List<ExchangeLock> lost() {
        return select(Index::suspects, ExchangeLock::isLost);
    }

    /** Returns the newest locks that have not ended. Empty only if all have. */
    List<ExchangeLock> newestOpen() {
        List<ExchangeLock> open = select(index -> List.of(), lock -> !lock.isEnded());
        return open.isEmpty() ? select(index -> index.byAge.values(), lock -> !lock.isEnded()) : open;
    }

    /**
     * Returns the wanted locks among the recent ones, and among the older ones that {@code ofOlder} looks up. It avoids
     * streams, because it runs before every step.
     */
    private synchronized List<ExchangeLock> select(
            Function<Index, Collection<ExchangeLock>> ofOlder, Predicate<ExchangeLock> wanted) {
        if (older == null && recent.size() == 1) {
            return wanted.test(recent.get(0)) ? recent : List.of();
        }
        List<ExchangeLock> selected = new ArrayList<>();
        for (ExchangeLock lock : older == null ? List.<ExchangeLock>of() : ofOlder.apply(older)) {
            if (wanted.test(lock)) {
                selected.add(lock);
            }
        }
        for (ExchangeLock lock : recent) {
            if (wanted.test(lock)) {
                selected.add(lock);
            }
        }
        return selected;
    }

    /** Finds locks by name, lease or entry. Only {@link #suspected} may be used without the monitor of the set. */
    private static final class Index {

        private record Place(long age, List<Object> keys) {}

        private final TreeMap<Long, ExchangeLock> byAge = new TreeMap<>();
        private final Map<ExchangeLock, Place> places = new HashMap<>();
        private final Map<Object, Set<ExchangeLock>> byKey = new HashMap<>();
        private final Set<ExchangeLock> listening = new HashSet<>();
        private final Set<ExchangeLock> suspected = ConcurrentHashMap.newKeySet();
        private final LongSupplier clock;
        private long added;

        /**
         * The instant before which none of the indexed leases expires. A step compares it with the clock, because after
         * a pause of the JVM it may run before a lease's timer does.
         */
        private long safeUntil;

        Index(LongSupplier clock) {
            this.clock = clock;
            this.safeUntil = clock.getAsLong();
        }

        void add(ExchangeLock lock) {
            List<Object> keys = new ArrayList<>(lock.names());
            keys.add(lock.lease());
            keys.addAll(lock.entries().all());
            keys.forEach(key ->
                    byKey.computeIfAbsent(key, first -> new LinkedHashSet<>(2)).add(lock));
            places.put(lock, new Place(++added, keys));
            byAge.put(added, lock);
            if (listening.add(lock)) {
                lock.lease().addListener((lease, loss) -> suspected.add(lock));
            }
            noteDeadline(lock, clock.getAsLong());
        }

        void remove(ExchangeLock lock) {
            Place place = places.remove(lock);
            if (place != null) {
                byAge.remove(place.age());
                place.keys()
                        .forEach(key -> byKey.computeIfPresent(
                                key, (same, locks) -> locks.remove(lock) && locks.isEmpty() ? null : locks));
            }
        }

        Optional<ExchangeLock> takeNewest() {
            Optional<ExchangeLock> newest =
                    Optional.ofNullable(byAge.lastEntry()).map(Map.Entry::getValue);
            newest.ifPresent(this::remove);
            return newest;
        }

        Set<ExchangeLock> under(Object key) {
            return byKey.getOrDefault(key, Set.of());
        }

        /** Returns a few of the locks that are lost. One is enough to fail a step, and all could be the whole batch. */
        List<ExchangeLock> suspects() {
            long now = clock.getAsLong();
            if (now - safeUntil >= 0) {
                safeUntil = now + TimeUnit.DAYS.toNanos(1);
                byAge.values().forEach(lock -> noteDeadline(lock, now));
            }
            return suspected.stream()
                    .filter(lock -> lock.rules().onLost() == OnLost.fail && lock.isLost())
                    .limit(RECENT)
                    .toList();
        }

        private void noteDeadline(ExchangeLock lock, long now) {
            long left = lock.lease().remaining().toNanos();
            if (left > 0) {
                safeUntil = now + Math.min(left, safeUntil - now);
            } else if (!lock.isEnded()) {
                suspected.add(lock);
            }
        }
    }
}
