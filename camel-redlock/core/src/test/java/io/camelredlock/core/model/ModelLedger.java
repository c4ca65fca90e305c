// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.Resource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The ledger of a {@link ModelServer}, and the seal on its fingerprint (S-G). */
public final class ModelLedger {

    private record Grant(Resource resource, String token) {}

    private final Map<Resource, Long> floors = new HashMap<>();
    private final Map<Grant, Long> ends = new HashMap<>();
    private long sinceMillis;

    ModelLedger copy() {
        ModelLedger copy = new ModelLedger();
        copy.floors.putAll(floors);
        copy.ends.putAll(ends);
        copy.sinceMillis = sinceMillis;
        return copy;
    }

    /** The time since which it lists every grant; 0 without a seal. */
    public long sinceMillis() {
        return sinceMillis;
    }

    public void seal(long now) {
        if (sinceMillis == 0 || sinceMillis > now) {
            sinceMillis = now;
        }
    }

    public void breakSeal() {
        sinceMillis = 0;
    }

    public void delete() {
        floors.clear();
        ends.clear();
        breakSeal();
    }

    long floor(Resource page) {
        return floors.getOrDefault(page, 0L);
    }

    void raise(Resource page, long counter) {
        floors.merge(page, counter, Math::max);
    }

    void list(Resource resource, String token, long endMillis) {
        ends.put(new Grant(resource, token), endMillis);
    }

    void unlist(Resource resource, String token) {
        ends.remove(new Grant(resource, token));
    }

    void sweep(Predicate<Resource> isOnPage, long now, long longest) {
        long latest = 0;
        for (Map.Entry<Grant, Long> entry : Map.copyOf(ends).entrySet()) {
            if (!isOnPage.test(entry.getKey().resource())) {
                continue;
            }
            if (now - entry.getValue() > 3 * longest) {
                latest = Math.max(latest, entry.getValue());
                ends.remove(entry.getKey());
            } else if (entry.getValue() - now > 2 * longest) {
                ends.put(entry.getKey(), now + longest);
            }
        }
        if (latest > 0) {
            sinceMillis = Math.max(sinceMillis + 1, latest);
        }
    }

    /** Adds the entries of the resource to what is left of its meta hash. Returns null if it has none. */
    ModelStore.@Nullable Meta restore(Resource resource, ModelStore.Meta left, ModelStore.@Nullable Own own) {
        long end = 0;
        long unreleased = 0;
        for (Map.Entry<Grant, Long> entry : ends.entrySet()) {
            if (!entry.getKey().resource().equals(resource)) {
                continue;
            }
            if (own == null || own.token().equals(entry.getKey().token())) {
                end = Math.max(end, entry.getValue());
            } else {
                unreleased = Math.max(unreleased, entry.getValue());
            }
        }
        return end + unreleased == 0
                ? null
                : new ModelStore.Meta(
                        0, left.member(), Math.max(left.endMillis(), end), Math.max(left.vanishedMillis(), unreleased));
    }
}
