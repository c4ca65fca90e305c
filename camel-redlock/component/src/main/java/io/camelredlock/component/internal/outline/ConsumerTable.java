// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outline;

import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.CAN_WAIT;
import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.IN_MEMORY;
import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.ONE_MESSAGE_PER_TRANSACTION;
import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.OPENS_DATABASE;
import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.PULLS_BACKLOG;
import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.RECEIVES_COPIES;
import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.REDELIVERS;
import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.SHARES_SESSION;
import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.SORTS;
import static java.util.Map.entry;

import io.camelredlock.component.internal.outline.ConsumerProfile.Deadline;
import io.camelredlock.component.internal.outline.ConsumerProfile.Trait;
import io.camelredlock.component.internal.routes.Endpoints;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.support.ScheduledPollEndpoint;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * What we know of Camel's consumers, with one row for each {@linkplain Endpoints#isOf kind}. A new kind needs a row here
 * and its lines in {@code ConsumerTableTest}. An option that cannot be read counts as not set.
 */
public final class ConsumerTable {

    static final Map<String, Consumer<Row>> ROWS = Map.ofEntries(
            entry("seda", row -> row.add(CAN_WAIT, IN_MEMORY, PULLS_BACKLOG)),
            entry("disruptor", row -> row.add(CAN_WAIT, IN_MEMORY)),
            entry("jms", ConsumerTable::jms),
            entry("sjms", row -> broker(row, row.is("acknowledgementMode", "CLIENT_ACKNOWLEDGE"), false)),
            entry("kafka", ConsumerTable::kafka),
            entry("file", ConsumerTable::file),
            entry("sql", ConsumerTable::sql),
            entry("jpa", row -> row.add(CAN_WAIT, REDELIVERS)),
            entry("mybatis", ConsumerTable::myBatis),
            entry("mail", ConsumerTable::mail),
            entry("aws2.sqs", ConsumerTable::sqs),
            entry("aws2.s3", row -> row.add(CAN_WAIT, REDELIVERS).addIf(row.has("fileName"), RECEIVES_COPIES)),
            entry("minio", row -> row.add(CAN_WAIT, REDELIVERS, RECEIVES_COPIES)),
            entry("springrabbit", ConsumerTable::rabbit),
            entry("azure.servicebus", ConsumerTable::serviceBus),
            entry("google.pubsub", row -> row.add(CAN_WAIT)), // its thread waits for the exchange
            entry("pulsar", ConsumerTable::pulsar),
            entry("paho", row -> mqtt(row, "cleanSession")),
            entry("paho.mqtt5", row -> mqtt(row, "cleanStart")));

    private static final Pattern NO_QUEUE = Pattern.compile("[^:]+:(//)?(topic|temp[\\w-]*):.*");
    private static final Pattern POSITIVE = Pattern.compile("[1-9]\\d{0,14}");
    private static final String BAD_INPUT = ", and handle bad input with an onException for its own exception";

    /** With these options, Camel commits only the Kafka records that have succeeded. */
    private static final String OWN_COMMITS = "autoCommitEnable=false&allowManualCommit=true&kafkaManualCommitFactory="
            + "#class:org.apache.camel.component.kafka.consumer.DefaultKafkaManualCommitFactory";

    private ConsumerTable() {}

    public static ConsumerProfile profileOf(Endpoint endpoint) {
        Endpoint source = Endpoints.sourceOf(endpoint);
        Row row = new Row(source.getEndpointBaseUri(), name -> Endpoints.option(source, name));
        Endpoints.kindsOf(source)
                .forEach(kind -> ROWS.getOrDefault(kind, unknown -> {}).accept(row));
        return row.addIf(source instanceof ScheduledPollEndpoint, PULLS_BACKLOG).profile();
    }

    /** Asks about the consumer that created the exchange. */
    public static boolean has(Exchange exchange, Trait trait) {
        Endpoint from = exchange.getFromEndpoint();
        return from != null && profileOf(from).has(trait);
    }

    private static void jms(Row row) {
        Object manager = row.get("transactionManager");
        boolean isManaged = manager != null && Spring.commits(manager, row.get("connectionFactory"));
        row.addIf(manager != null && !isManaged, OPENS_DATABASE);
        row.add(ONE_MESSAGE_PER_TRANSACTION).addIf(row.is("transacted", true), SHARES_SESSION);
        broker(
                row,
                isManaged || row.is("acknowledgementModeName", "CLIENT_ACKNOWLEDGE"),
                row.is("subscriptionDurable", true));
    }

    private static void broker(Row row, boolean acknowledgesLate, boolean isDurable) {
        boolean endsWithConsumer = NO_QUEUE.matcher(row.uri).matches();
        row.add(CAN_WAIT).addIf(!endsWithConsumer || isDurable || row.has("durableSubscriptionName"), REDELIVERS);
        row.losesIf(
                !row.is("transacted", true) && (!acknowledgesLate || row.is("asyncConsumer", true)),
                "acknowledges the message. Set transacted=true on the consumer");
    }

    /** Camel pauses the consumer to stop it. That one ignores breakOnFirstError, and commits past the failed record. */
    private static void kafka(Row row) {
        boolean commits = !row.is("autoCommitEnable", false);
        row.add(CAN_WAIT, REDELIVERS);
        row.losesIf(
                !row.is("breakOnFirstError", true),
                "skips the record. Set breakOnFirstError=true" + (commits ? "&" + OWN_COMMITS : "")
                        + " on the consumer");
        if (commits) {
            row.lossWhilePaused = "its consumer commits past the record while Camel stops the route. Set " + OWN_COMMITS
                    + " on the consumer";
        }
        Object added =
                row.get("additionalProperties") instanceof Map<?, ?> more ? more.get("max.poll.interval.ms") : null;
        long millis = number(added, number(row.get("maxPollIntervalMs"), 300_000));
        row.deadline = new Deadline(Duration.ofMillis(millis), "Kafka's max.poll.interval.ms");
    }

    private static void file(Row row) {
        boolean sorts = row.has("sortBy") || row.has("sorter") || (row.has("preSort") && !row.is("preSort", false));
        row.add(CAN_WAIT, REDELIVERS).addIf(sorts && !row.is("synchronous", true), SORTS);
        row.losesIf(row.has("moveFailed"), "parks the file. Remove moveFailed" + BAD_INPUT);
        row.losesIf(row.has("preMove"), "does not find the file again. Remove preMove");
    }

    private static void sql(Row row) {
        boolean goesOn = !row.is("transacted", true);
        row.add(CAN_WAIT, REDELIVERS);
        row.losesIf(goesOn && row.has("onConsumeFailed"), "marks the row. Remove onConsumeFailed" + BAD_INPUT);
        row.losesIf(
                goesOn && row.has("onConsumeBatchComplete") && !row.has("onConsume"),
                "still runs onConsumeBatchComplete. Mark each row with onConsume instead");
    }

    private static void myBatis(Row row) {
        row.add(CAN_WAIT).losesIf(row.has("onConsume"), "still runs onConsume. Mark the row in the last step instead");
    }

    private static void mail(Row row) {
        row.add(CAN_WAIT, REDELIVERS).losesIf(row.is("peek", false), "has marked the mail as seen. Remove peek=false");
    }

    /** Camel extends only a time-out that the URI states. Otherwise the queue's own counts, which is 30 s by default. */
    private static void sqs(Row row) {
        row.add(CAN_WAIT, REDELIVERS);
        if (!row.is("extendMessageVisibility", true) || number(row.get("visibilityTimeout"), 0) == 0) {
            long seconds = number(row.get("visibilityTimeout"), number(row.get("defaultVisibilityTimeout"), 30));
            row.add(RECEIVES_COPIES);
            row.deadline = new Deadline(
                    Duration.ofSeconds(seconds),
                    "SQS's visibility time-out (set visibilityTimeout and extendMessageVisibility=true to extend it)");
        }
    }

    /** Camel's own retry drops the message after the last attempt, even with rejectAndDontRequeue=false. */
    private static void rabbit(Row row) {
        row.add(CAN_WAIT);
        row.losesIf(
                row.is("acknowledgeMode", "NONE") || row.is("asyncConsumer", true),
                "acknowledges the message. Remove acknowledgeMode and asyncConsumer");
        row.losesIf(
                !row.has("retry"),
                "gives the message up after maximumRetryAttempts. Set retry to an interceptor with an ImmediateRequeueMessageRecoverer"
                        + BAD_INPUT);
    }

    /** The client renews its lock on a message only while its thread is in the route. */
    private static void serviceBus(Row row) {
        boolean deletes = row.is("serviceBusReceiveMode", "RECEIVE_AND_DELETE");
        row.add(CAN_WAIT).addIf(!deletes, RECEIVES_COPIES);
        row.losesIf(deletes, "has deleted the message. Set serviceBusReceiveMode=PEEK_LOCK");
        row.losesIf(row.is("enableDeadLettering", true), "parks the message. Remove enableDeadLettering" + BAD_INPUT);
    }

    private static void pulsar(Row row) {
        long millis = number(row.get("ackTimeoutMillis"), 0);
        row.add(CAN_WAIT).addIf(millis > 0, RECEIVES_COPIES);
        row.losesIf(row.uri.contains("non-persistent:"), "does not get the message again. Use a persistent topic");
        if (millis > 0 && !row.has("maxRedeliverCount")) {
            row.deadline = new Deadline(Duration.ofMillis(millis), "Pulsar's ackTimeoutMillis");
        }
    }

    private static void mqtt(Row row, String clean) {
        row.losesIf(
                !row.is("manualAcksEnabled", true) || !row.is(clean, false) || row.is("qos", 0),
                "does not get the message again. Forward it to a queue, such as jms: with transacted=true, and do the work there");
    }

    /** Returns the value if it is a positive number. */
    private static long number(@Nullable Object value, long otherwise) {
        String text = String.valueOf(value);
        return POSITIVE.matcher(text).matches() ? Long.parseLong(text) : otherwise;
    }

    /** The options of one consumer, and what its row concludes from them. */
    static final class Row {

        private final String uri;
        private final Function<String, @Nullable Object> options;
        private final Set<Trait> traits = EnumSet.noneOf(Trait.class);
        private @Nullable String loss;
        private @Nullable String lossWhilePaused;
        private @Nullable Deadline deadline;

        Row(String uri, Function<String, @Nullable Object> options) {
            this.uri = uri;
            this.options = options;
        }

        ConsumerProfile profile() {
            if (loss != null) {
                traits.remove(REDELIVERS);
                return new ConsumerProfile(traits, Optional.of(loss), Optional.empty(), Optional.empty());
            }
            return new ConsumerProfile(
                    traits, Optional.empty(), Optional.ofNullable(lossWhilePaused), Optional.ofNullable(deadline));
        }

        private Row add(Trait... more) {
            traits.addAll(List.of(more));
            return this;
        }

        private Row addIf(boolean applies, Trait trait) {
            return applies ? add(trait) : this;
        }

        private void losesIf(boolean applies, String how) {
            if (applies && loss == null) {
                loss = "its consumer " + how;
            }
        }

        private boolean is(String name, Object value) {
            return value.toString().equals(String.valueOf(get(name)));
        }

        private boolean has(String name) {
            return get(name) != null;
        }

        private @Nullable Object get(String name) {
            return options.apply(name);
        }
    }

    /** Loaded only for {@code jms:}, which brings spring-tx. */
    private static final class Spring {

        /** Whether the manager's transactions include the broker. Those of a database's manager do not. */
        static boolean commits(Object manager, @Nullable Object connections) {
            return manager instanceof JtaTransactionManager
                    || (manager instanceof ResourceTransactionManager local
                            && connections != null
                            && TransactionSynchronizationUtils.sameResourceFactory(local, connections));
        }
    }
}
