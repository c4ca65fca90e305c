// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.internal.support.options.ContextProperties;
import io.camelredlock.component.internal.support.options.UnknownOption;
import io.camelredlock.component.internal.support.routes.FindingId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads which findings the application has acknowledged for a route, from the property
 * {@code camel.redlock.acknowledged.ROUTE}. An application sets it to accept a risk, and the log then no longer warns
 * of that. It asks for each key, because Camel cannot list Spring's properties. Thread-safe.
 */
final class Acknowledgements {

    private static final String MAP = "camel.redlock.acknowledged";
    static final String PREFIX = MAP + ".";

    private static final Logger LOG = LoggerFactory.getLogger(Acknowledgements.class);
    private static final Map<String, FindingId> IDS =
            Stream.of(FindingId.values()).collect(Collectors.toUnmodifiableMap(FindingId::toString, id -> id));

    private final CamelContext context;
    private final Map<String, String> templates = new ConcurrentHashMap<>();

    /**
     * The mistakes that the log has named. The partitions of a template share its property, and would each repeat them.
     */
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    Acknowledgements(CamelContext context) {
        this.context = context;
    }

    void addPartition(String routeId, String template) {
        templates.put(routeId, template);
    }

    /** Returns what the application has acknowledged for the route, and for its template if it is a partition. */
    Set<FindingId> of(String routeId) {
        Set<FindingId> ids = EnumSet.noneOf(FindingId.class);
        namesOf(routeId).flatMap(Acknowledgements::keysOf).forEach(key -> read(key, ids));
        return ids;
    }

    /**
     * Warns of acknowledged ids that do not exist. Every route pays for this, also one without a finding, so it asks
     * only for the usual spelling of the key.
     */
    void warnOfUnknownIds(String routeId) {
        namesOf(routeId).forEach(name -> read(PREFIX + name, EnumSet.noneOf(FindingId.class)));
    }

    /**
     * Returns the names under which the route can be acknowledged: its id and its template. A colon becomes a dash,
     * because Camel would take what follows it for the default value.
     */
    private Stream<String> namesOf(String routeId) {
        return Stream.concat(Stream.of(routeId), Stream.ofNullable(templates.get(routeId)))
                .map(name -> name.replace(':', '-'));
    }

    /**
     * Returns the spellings of the property. Spring's users put the key of a map in brackets, with or without a dot
     * before them.
     */
    private static Stream<String> keysOf(String name) {
        return Stream.of(PREFIX + name, MAP + "[" + name + "]", PREFIX + "[" + name + "]");
    }

    private void read(String key, Set<FindingId> ids) {
        try {
            valuesOf(key).stream()
                    .flatMap(value -> Stream.of(value.split("[,\\s]+", -1)))
                    .filter(word -> !word.isEmpty())
                    .forEach(word -> idOf(key, word).ifPresent(ids::add));
        } catch (RuntimeException | LinkageError unreadable) {
            if (warned.add(key)) {
                LOG.warn("The property {} could not be read, so it acknowledges no finding", key, unreadable);
            }
        }
    }

    /**
     * Returns the value of the key, or the items of its list. Spring Boot has a key for each item of a YAML list. Their
     * number is limited, because a source may answer to every key.
     */
    private List<String> valuesOf(String key) {
        Optional<String> whole = valueOf(key);
        List<String> values = new ArrayList<>();
        Optional<String> next = whole.or(() -> valueOf(key + "[0]"));
        while (next.isPresent() && values.size() < IDS.size()) {
            values.add(next.get());
            next = whole.isPresent() ? Optional.empty() : valueOf(key + "[" + values.size() + "]");
        }
        return values;
    }

    /**
     * Reads one property. A question mark makes the key optional, which spares Camel an exception for each one that is
     * missing. A key with a brace gets none: the brace can end the placeholder early, and the rest of an optional key
     * would then pass for its value.
     */
    private Optional<String> valueOf(String key) {
        return ContextProperties.find(context, key.contains("}") ? key : "?" + key);
    }

    private Optional<FindingId> idOf(String key, String word) {
        FindingId id = IDS.get(word.toLowerCase(Locale.ROOT));
        if (id == null && warned.add(key + "=" + word)) {
            LOG.warn(
                    "{} names '{}', which is not the id of a finding. The nearest id is {}",
                    key,
                    word,
                    UnknownOption.nearestOf(word, IDS.keySet().stream().sorted().toList()));
        }
        return Optional.ofNullable(id);
    }
}
