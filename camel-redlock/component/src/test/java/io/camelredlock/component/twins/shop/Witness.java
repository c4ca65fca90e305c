// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.twins.shop;

import static java.util.stream.Collectors.joining;

import io.camelredlock.twin.Observations;
import io.micrometer.core.instrument.Measurement;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Statistic;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/** Notes what a run sees, in a form that does not depend on names, ids and times. Thread-safe. */
public final class Witness {

    private static final Pattern ID = Pattern.compile("[0-9A-F]{15}-[0-9A-F]{16}|ID[:_][-0-9a-f]{36}|0x[0-9a-f]+");
    private static final Set<String> TIMES = Set.of("JMSTimestamp", Exchange.MESSAGE_TIMESTAMP);

    private final String name;
    private final Observations seen;
    private final MeterRegistry registry = new SimpleMeterRegistry();

    /** Camel takes its meters out of the registry when their route ends. */
    private final List<Meter> meters = new CopyOnWriteArrayList<>();

    Witness(String name, Observations seen) {
        this.name = name;
        this.seen = seen;
        registry.config().onMeterAdded(meters::add);
    }

    public MeterRegistry registry() {
        return registry;
    }

    public void note(String aspect, @Nullable Object value) {
        seen.add(plain(aspect), plain(describe(value)));
    }

    void noteExchange(String place, Exchange exchange) {
        note(place + " body", exchange.getMessage().getBody());
        note(place + " exception", exchange.getException());
        note(place + " pattern", exchange.getPattern());
        note(place + " transacted", exchange.isTransacted());
        note(place + " rollback only", exchange.isRollbackOnly());
        note(place + " stopped", exchange.isRouteStop());
        noteEach(place + " header ", exchange.getMessage().getHeaders(), exchange);
        noteEach(place + " property ", exchange.getAllProperties(), exchange);
        noteEach(place + " variable ", exchange.getVariables(), exchange);
        noteEach(
                place + " MDC ",
                Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.<String, String>of()),
                exchange);
    }

    private void noteEach(String prefix, Map<String, ?> entries, Exchange exchange) {
        entries.forEach((key, value) -> {
            // Camel 4.24 leaves the second kind after any idempotentConsumer that has failed.
            if (!key.startsWith("CamelRedlock") && !key.startsWith("CamelIdempotentConsumerKeyOwner")) {
                Object general = exchange.getExchangeId().equals(value) ? "this exchange" : value;
                note(prefix + key, TIMES.contains(key) ? "a time" : general);
            }
        });
    }

    /** Compares how often, and never how long. */
    void noteMeters() {
        for (Meter meter : meters) {
            String tags = meter.getId().getTags().stream()
                    .map(tag -> " " + tag.getKey() + "=" + tag.getValue())
                    .collect(joining());
            for (Measurement measured : meter.measure()) {
                if (measured.getStatistic() == Statistic.COUNT || measured.getStatistic() == Statistic.ACTIVE_TASKS) {
                    note("meter " + meter.getId().getName() + tags, measured.getValue());
                }
            }
        }
    }

    private static String describe(@Nullable Object value) {
        if (value instanceof Throwable failure) {
            return failure
                    + (failure.getCause() == null ? "" : " from " + describe(failure.getCause()))
                    + Stream.of(failure.getSuppressed())
                            .map(other -> " beside " + other)
                            .collect(joining());
        }
        if (value == null
                || value instanceof String
                || value instanceof Number
                || value instanceof Boolean
                || value instanceof Enum) {
            return String.valueOf(value);
        }
        return value.getClass().getName();
    }

    private String plain(String text) {
        return ID.matcher(text.replace(name, "shop")).replaceAll("an id");
    }
}
