// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import static io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait.REDELIVERS;

import io.camelredlock.component.internal.support.routes.ConsumerProfile.Deadline;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.camel.util.StringHelper;
import org.jspecify.annotations.Nullable;

/**
 * The options of one consumer, and what its row in {@link ConsumerTable} concludes from them. Those conclusions become
 * the {@link ConsumerProfile} that the checks read.
 */
final class ConsumerRow {

    /** The URI without its options. */
    final String uri;

    /** The options as the URI spells them. */
    final String query;

    private final Function<String, @Nullable Object> options;
    private final Set<Trait> traits = EnumSet.noneOf(Trait.class);
    private final List<Risk> losses = new ArrayList<>();
    private final List<Risk> ifClustered = new ArrayList<>();
    private final List<Risk> inAnyRoute = new ArrayList<>();

    @Nullable
    Risk lossWhilePaused;

    @Nullable
    Deadline deadline;

    ConsumerRow(String uri, Function<String, @Nullable Object> options) {
        this.uri = StringHelper.before(uri, "?", uri);
        this.query = StringHelper.after(uri, "?", "");
        this.options = options;
    }

    ConsumerProfile profile() {
        if (!losses.isEmpty()) {
            traits.remove(REDELIVERS);
            return new ConsumerProfile(
                    traits,
                    List.copyOf(losses),
                    Optional.empty(),
                    Optional.empty(),
                    List.copyOf(ifClustered),
                    List.copyOf(inAnyRoute));
        }
        return new ConsumerProfile(
                traits,
                List.of(),
                Optional.ofNullable(lossWhilePaused),
                Optional.ofNullable(deadline),
                List.copyOf(ifClustered),
                List.copyOf(inAnyRoute));
    }

    ConsumerRow add(Trait... more) {
        traits.addAll(List.of(more));
        return this;
    }

    ConsumerRow addIf(boolean applies, Trait trait) {
        return applies ? add(trait) : this;
    }

    /** Whether the consumer polls or fires only a number of times, so that this may be the last. */
    boolean runsOut() {
        return has("repeatCount") && !is("repeatCount", 0);
    }

    ConsumerRow doubtIfItRunsOut() {
        return addIf(runsOut(), Trait.IN_DOUBT);
    }

    /**
     * Notes a way in which the consumer loses the item of a failed exchange. It then does not count as redelivering.
     */
    void losesIf(boolean applies, FindingId id, String how, String cure) {
        if (applies) {
            losses.add(new Risk(id, "its consumer " + how, cure));
        }
    }

    /** Notes a harm that a change of leader does. It changes no trait. */
    void harmsClusterIf(boolean applies, FindingId id, String harm, String cure) {
        if (applies) {
            ifClustered.add(new Risk(id, harm, cure));
        }
    }

    /** Notes a harm that needs neither a lease nor a leadership. It changes no trait. */
    void harmsAnyRouteIf(boolean applies, FindingId id, String harm, String cure) {
        if (applies) {
            inAnyRoute.add(new Risk(id, harm, cure));
        }
    }

    /**
     * Whether an option in the URI begins with this text, for the cases in which its value does not tell it from the
     * default.
     */
    boolean spells(String option) {
        return ("&" + query).replace("-", "").toLowerCase(Locale.ROOT).contains("&" + option.toLowerCase(Locale.ROOT));
    }

    boolean is(String name, Object value) {
        return value.toString().equals(String.valueOf(get(name)));
    }

    boolean has(String name) {
        return get(name) != null;
    }

    @Nullable
    Object get(String name) {
        return options.apply(name);
    }
}
