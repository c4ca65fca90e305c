// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.findings;

import static io.camelredlock.component.internal.camel.EndpointInspector.isOf;
import static io.camelredlock.component.internal.camel.EndpointInspector.option;

import io.camelredlock.component.internal.camel.EndpointInspector;
import io.camelredlock.component.internal.camel.RouteNamespaces;
import io.camelredlock.component.internal.outline.ConsumerTable;
import io.camelredlock.component.internal.outline.FindingId;
import io.camelredlock.component.internal.outline.Risk;
import io.camelredlock.component.internal.outline.RouteOutline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.camel.Endpoint;
import org.apache.camel.spi.IdempotentRepository;
import org.apache.camel.support.processor.idempotent.MemoryIdempotentRepository;
import org.jspecify.annotations.Nullable;

/** Finds the options of a consumer with which even an orderly change of leader loses or repeats items. */
final class ClusteredSources {

    private static final Pattern NOT_IDEMPOTENT = Pattern.compile("[?&]idempotent=false", Pattern.CASE_INSENSITIVE);

    private static final Risk FILES = new Risk(
            FindingId.FILES_REMEMBERED_IN_MEMORY,
            "leaves its files in place and remembers them in memory, so each new leader imports all of them again",
            "Move or delete the files, or give the consumer a RedlockIdempotentRepository");
    private static final Risk QOS_2 = new Risk(
            FindingId.MQTT_QOS_2,
            "has a durable MQTT session with QoS 2, so a change of leader loses the messages that the client has received but not begun",
            "Set qos=1, and make a repeat harmless");
    private static final Risk NO_EXPIRY = new Risk(
            FindingId.MQTT_SESSION_ENDS,
            "has cleanStart=false, but its MQTT 5 session ends with its connection, so all that is sent between two leaders is lost",
            "Set sessionExpiryInterval to the seconds for which the broker must keep the messages, such as 86400");
    private static final Risk FIRST_FIRING = new Risk(
            FindingId.QUARTZ_FIRST_FIRING,
            "has a simple Quartz trigger behind master:, whose first firing comes before this member leads, and is lost",
            "For work at the start of each term, use timer: behind master:. For a schedule, remove master:, and begin the route"
                    + " with a step to redlock:NAME?operation=oncePerTick");
    private static final Risk AUTO_COMMIT = new Risk(
            FindingId.KAFKA_REPEATS_POLL,
            "commits only whole polls of Kafka, so the next leader repeats the records of a poll that a change of leader has cut",
            "Set breakOnFirstError=true&" + ConsumerTable.OWN_COMMITS + " on the consumer");

    private ClusteredSources() {}

    static List<Risk> of(RouteOutline outline) {
        Endpoint from = outline.route().getEndpoint();
        List<Risk> risks = new ArrayList<>();
        if (isOf(from, "file") && leavesFiles(from) && remembersInMemory(from) && !skipsRepeats(outline)) {
            risks.add(FILES);
        }
        if (isDurableMqtt(from) && number(from, "qos") == 2) {
            risks.add(QOS_2);
        }
        if (isDurableMqtt(from) && isOf(from, "paho.mqtt5") && number(from, "sessionExpiryInterval") <= 0) {
            risks.add(NO_EXPIRY);
        }
        if (isOf(from, "quartz") && RouteNamespaces.isMaster(from) && firesSeldomFromStart(from)) {
            risks.add(FIRST_FIRING);
        }
        if (isOf(from, "kafka") && commitsWholePolls(from) && !skipsRepeats(outline)) {
            risks.add(AUTO_COMMIT);
        }
        return risks;
    }

    /** Without any option, Camel moves a local file to {@code .camel}, but leaves a remote one. */
    private static boolean leavesFiles(Endpoint from) {
        boolean isRemote = EndpointInspector.hasOption(from, "disconnect");
        return isOn(from, "noop")
                || (isRemote
                        && !isOn(from, "delete")
                        && option(from, "move") == null
                        && option(from, "preMove") == null);
    }

    /** {@code noop} turns {@code idempotent} on only with the first consumer. Until then, only the URI tells unset from false. */
    private static boolean remembersInMemory(Endpoint from) {
        Object repository = option(from, "idempotentRepository");
        if (repository != null) {
            return repository instanceof MemoryIdempotentRepository;
        }
        String uri = EndpointInspector.sourceOf(from).getEndpointUri();
        return isOn(from, "idempotent")
                || (isOn(from, "noop") && !NOT_IDEMPOTENT.matcher(uri).find());
    }

    /** Whether an idempotentConsumer of the route has a repository that can outlast this member. */
    private static boolean skipsRepeats(RouteOutline outline) {
        return outline.root().reach().stream()
                .anyMatch(step -> step.bean instanceof IdempotentRepository
                        && !(step.bean instanceof MemoryIdempotentRepository));
    }

    private static boolean isDurableMqtt(Endpoint from) {
        return isOf(from, "paho", "paho.mqtt5")
                && Stream.of("cleanSession", "cleanStart").anyMatch(clean -> Boolean.FALSE.equals(option(from, clean)));
    }

    /** A trigger that fires more often loses its first firing too, but the next one soon makes up for it. */
    private static boolean firesSeldomFromStart(Endpoint from) {
        return option(from, "cron") == null
                && option(from, "triggerParameters") instanceof Map<?, ?> trigger
                && ("0".equals(String.valueOf(trigger.get("repeatCount")))
                        || millis(from, trigger.get("repeatInterval"))
                                >= Duration.ofHours(1).toMillis());
    }

    private static long millis(Endpoint from, @Nullable Object interval) {
        Long millis = from.getCamelContext().getTypeConverter().tryConvertTo(Long.class, interval);
        return millis == null ? 0 : millis;
    }

    /** A batch is a whole poll, and a route that may commit by itself has its own rule. */
    private static boolean commitsWholePolls(Endpoint from) {
        return isOn(from, "autoCommitEnable")
                && option(from, "offsetRepository") == null
                && !isOn(from, "batching")
                && !isOn(from, "allowManualCommit");
    }

    private static boolean isOn(Endpoint from, String name) {
        return Boolean.TRUE.equals(option(from, name));
    }

    private static long number(Endpoint from, String name) {
        return option(from, name) instanceof Number number ? number.longValue() : 0;
    }
}
