// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.camelredlock.component.OnLost;
import io.camelredlock.component.internal.exchange.hold.ReentryCount.LockEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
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
 * The uses of one exchange, in the order of their beginning. The parts of a split with {@code shareUnitOfWork} collect
 * thousands here, so an ordinary step must find what it needs without reading them all. Thread-safe.
 */
public final class UseSet {

    /** A step asks this many of the newest leases directly. The older ones are indexed, and report their loss. */
    private static final int RECENT = 8;

    private volatile List<Use> recent = List.of();

    @GuardedBy("this")
    private @Nullable Index older;

    /** Adds the use, or a further entry into it. */
    public synchronized void add(Use use) {
        if (older != null) {
            older.remove(use);
        }
        if (recent.contains(use)) {
            return;
        }
        List<Use> newest = new ArrayList<>(recent);
        newest.add(use);
        if (newest.size() > RECENT) {
            older = Objects.requireNonNullElseGet(older, () -> new Index(use.hold()::now));
            older.add(newest.remove(0));
        }
        recent = newest;
    }

    public synchronized void remove(Use use) {
        List<Use> newest = new ArrayList<>(recent);
        newest.remove(use);
        if (older != null) {
            older.remove(use);
        }
        if (older != null && newest.isEmpty()) {
            older.takeNewest().ifPresent(newest::add);
        }
        recent = newest;
    }

    /** Returns the newest few locks. Empty only if the set is. */
    public List<Use> recent() {
        return recent;
    }

    public List<Use> all() {
        return select(index -> index.byAge.values(), _ -> true);
    }

    /** Returns the uses of locks that have one of the names and have not ended. */
    public List<Use> touching(List<String> names) {
        return select(index -> index.underAny(names), use -> use.hold().touches(names));
    }

    /** The same, with the locks that have ended. */
    public List<Use> named(List<String> names) {
        return select(
                index -> index.underAny(names),
                use -> !Collections.disjoint(use.hold().names(), names));
    }

    public List<Use> withLease(Object lease) {
        return select(
                index -> index.under(lease), use -> lease.equals(use.hold().lease()));
    }

    /** Returns the locks that may have the entry. */
    public List<Use> enteredBy(LockEntry entry) {
        return select(index -> index.under(entry), _ -> true);
    }

    public List<Use> lost() {
        return select(index -> index.suspects(UseSet::isLost), UseSet::isLost);
    }

    /** Returns uses for which a step must pause. Empty only if there are none. */
    public List<Use> inDoubt() {
        return select(index -> index.suspects(UseSet::needsPause), UseSet::needsPause);
    }

    private static boolean needsPause(Use use) {
        return use.hold().needsPause() && !use.isGivenUp();
    }

    public boolean hasOpenSender() {
        return all().stream().anyMatch(use -> use.isSender() && use.isOpen());
    }

    private static boolean isLost(Use use) {
        return use.hold().isLost() && !use.isGivenUp();
    }

    /** Whether a lock is lost, and no retry has acquired it again. */
    boolean hasLostLock() {
        return lost().stream()
                .map(use -> use.hold().names())
                .anyMatch(names -> touching(names).stream()
                        .map(Use::hold)
                        .noneMatch(again -> !again.watch().hasEnded() && again.covers(names)));
    }

    /** Returns the newest locks that have not ended. Empty only if all have. */
    public List<Use> newestOpen() {
        List<Use> open = select(_ -> List.of(), use -> !use.hold().isEnded());
        return open.isEmpty()
                ? select(index -> index.byAge.values(), use -> !use.hold().isEnded())
                : open;
    }

    /**
     * Returns the wanted locks among the recent ones, and among the older ones that {@code ofOlder} looks up. It avoids
     * streams, because it runs before every step.
     */
    private synchronized List<Use> select(Function<Index, Collection<Use>> ofOlder, Predicate<Use> wanted) {
        if (older == null && recent.size() == 1) {
            return wanted.test(recent.getFirst()) ? recent : List.of();
        }
        List<Use> selected = new ArrayList<>();
        for (Use use : older == null ? List.<Use>of() : ofOlder.apply(older)) {
            if (wanted.test(use)) {
                selected.add(use);
            }
        }
        for (Use use : recent) {
            if (wanted.test(use)) {
                selected.add(use);
            }
        }
        return selected;
    }

    /** Finds locks by name, lease or entry. Only {@link #suspected} may be used without the monitor of the set. */
    private static final class Index {

        private record Place(long age, List<Object> keys) {}

        private final TreeMap<Long, Use> byAge = new TreeMap<>();
        private final Map<Use, Place> places = new HashMap<>();
        private final Map<Object, Set<Use>> byKey = new HashMap<>();
        private final Set<Use> listening = new HashSet<>();
        private final Set<Use> suspected = ConcurrentHashMap.newKeySet();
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

        void add(Use use) {
            List<Object> keys = new ArrayList<>(use.hold().names());
            keys.add(use.hold().lease());
            keys.addAll(use.entries().all());
            keys.forEach(key ->
                    byKey.computeIfAbsent(key, _ -> new LinkedHashSet<>(2)).add(use));
            places.put(use, new Place(++added, keys));
            byAge.put(added, use);
            if (listening.add(use)) {
                use.hold().watch().onLoss(_ -> suspected.add(use));
            }
            noteDeadline(use, clock.getAsLong());
        }

        void remove(Use use) {
            Place place = places.remove(use);
            if (place != null) {
                byAge.remove(place.age());
                place.keys()
                        .forEach(key -> byKey.computeIfPresent(
                                key, (_, uses) -> uses.remove(use) && uses.isEmpty() ? null : uses));
            }
        }

        Optional<Use> takeNewest() {
            Optional<Use> newest = Optional.ofNullable(byAge.lastEntry()).map(Map.Entry::getValue);
            newest.ifPresent(this::remove);
            return newest;
        }

        List<Use> underAny(List<String> names) {
            return names.stream().flatMap(name -> under(name).stream()).toList();
        }

        Set<Use> under(Object key) {
            return byKey.getOrDefault(key, Set.of());
        }

        /**
         * Returns a few of the locks that are lost or in doubt, as wanted. One is enough to stop a step, and all could
         * be the whole batch.
         */
        List<Use> suspects(Predicate<Use> wanted) {
            long now = clock.getAsLong();
            if (now - safeUntil >= 0) {
                safeUntil = now + TimeUnit.DAYS.toNanos(1);
                byAge.values().forEach(use -> noteDeadline(use, now));
            }
            List<Use> found = new ArrayList<>();
            for (Iterator<Use> all = suspected.iterator(); all.hasNext() && found.size() < RECENT; ) {
                Use use = all.next();
                if (use.hold().watch().isValid()) { // It has outlasted a doubt, and later steps need not ask it.
                    all.remove();
                    noteDeadline(use, now);
                }
                if (use.hold().rules().onLost() == OnLost.fail && wanted.test(use)) {
                    found.add(use);
                }
            }
            return found;
        }

        private void noteDeadline(Use use, long now) {
            long left = use.hold().watch().remaining().toNanos();
            if (left > 0) {
                safeUntil = now + Math.min(left, safeUntil - now);
            } else if (!use.hold().isEnded()) {
                suspected.add(use);
            }
        }
    }
}
