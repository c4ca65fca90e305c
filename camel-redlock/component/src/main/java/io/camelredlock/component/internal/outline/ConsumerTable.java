// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outline;

import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.CAN_WAIT;
import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.IN_MEMORY;
import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.ONE_MESSAGE_PER_TRANSACTION;
import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.OPENS_DATABASE;
import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.PULLS_BACKLOG;
import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.RECEIVES_COPIES;
import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.REDELIVERS;
import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.RENEWS_ON_ITS_THREAD;
import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.SHARES_SESSION;
import static io.camelredlock.component.internal.outline.ConsumerProfile.Trait.SORTS;
import static java.util.Map.entry;

import io.camelredlock.component.internal.camel.CamelVersionCheck;
import io.camelredlock.component.internal.camel.EndpointInspector;
import io.camelredlock.component.internal.outline.ConsumerProfile.Deadline;
import io.camelredlock.component.internal.outline.ConsumerProfile.Trait;
import java.time.Duration;
import java.util.ArrayList;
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
 * What we know of Camel's consumers, with one row for each {@linkplain EndpointInspector#isOf kind}. A new kind needs a row here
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
            entry("google.pubsub", ConsumerTable::pubSub),
            entry("pulsar", ConsumerTable::pulsar),
            entry("paho", row -> mqtt(row, "cleanSession")),
            entry("paho.mqtt5", row -> mqtt(row, "cleanStart")));

    /** The queues that drop a failed message, or whose broker may limit its deliveries. */
    static final Set<String> QUEUES = Set.of(
            "seda",
            "disruptor",
            "jms",
            "sjms",
            "aws2.sqs",
            "springrabbit",
            "azure.servicebus",
            "google.pubsub",
            "pulsar");

    /** The default schemes of the queues in this JVM, for a target whose endpoint does not exist yet. */
    static final Set<String> SCHEMES_IN_MEMORY = Set.of("seda", "stub", "disruptor", "disruptor-vm");

    private static final Pattern NO_QUEUE = Pattern.compile("[^:]+:(//)?(topic|temp[\\w-]*):.*");
    private static final Pattern POSITIVE = Pattern.compile("[1-9]\\d{0,14}");
    private static final String BAD_INPUT = ", and handle bad input with an onException for its own exception."
            + " In a split with stopOnException, give it continued(true), because handled(true) drops the remaining parts";

    /** With these options, Camel commits only the Kafka records that have succeeded. */
    public static final String OWN_COMMITS = "autoCommitEnable=false&allowManualCommit=true&kafkaManualCommitFactory="
            + "#class:org.apache.camel.component.kafka.consumer.DefaultKafkaManualCommitFactory";

    /** The advice to commit in the route's last step. Camel commits no Kafka batch by itself once auto-commit is off. */
    private static final String LAST_STEP =
            ", and add a last step that commits the last record of each partition in the batch through its header CamelKafkaManualCommit";

    private ConsumerTable() {}

    public static ConsumerProfile profileOf(Endpoint endpoint) {
        Endpoint source = EndpointInspector.sourceOf(endpoint);
        String camel = String.valueOf(endpoint.getCamelContext().getVersion());
        Row row = new Row(source.getEndpointBaseUri(), camel, name -> EndpointInspector.option(source, name));
        EndpointInspector.kindsOf(source)
                .forEach(kind -> ROWS.getOrDefault(kind, unknown -> {}).accept(row));
        return row.addIf(source instanceof ScheduledPollEndpoint, PULLS_BACKLOG).profile();
    }

    /** Asks about the consumer that created the exchange. */
    public static boolean has(Exchange exchange, Trait trait) {
        Endpoint from = exchange.getFromEndpoint();
        return from != null && profileOf(from).has(trait);
    }

    /** Whether the endpoint is a queue that gives up a message which keeps failing. Kafka can repeat one without a limit. */
    public static boolean givesUpMessages(Endpoint endpoint) {
        return EndpointInspector.kindsOf(endpoint).stream().anyMatch(QUEUES::contains)
                || (EndpointInspector.isOf(endpoint, "kafka")
                        && !profileOf(endpoint).losses().isEmpty());
    }

    /** Whether the consumer is known to finish its work at a stop. Behind {@code master:} it cannot be asked before its term. */
    public static boolean isSuspendable(Endpoint endpoint) {
        return EndpointInspector.sourceOf(endpoint) instanceof ScheduledPollEndpoint
                || EndpointInspector.isOf(endpoint, "timer", "direct", "seda", "jms", "kafka");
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
                FindingId.EARLY_ACKNOWLEDGEMENT,
                "acknowledges the message",
                "Set transacted=true on the consumer");
    }

    /**
     * Describes a Kafka consumer. Its successor finds a failed record only if it continues where the group has stopped,
     * or from the beginning.
     */
    private static void kafka(Row row) {
        Map<?, ?> added = row.get("additionalProperties") instanceof Map<?, ?> more ? more : Map.of();
        boolean continues = row.has("groupId")
                || added.containsKey("group.id")
                || row.has("offsetRepository")
                || row.is("autoOffsetReset", "earliest")
                || row.is("seekTo", "BEGINNING");
        row.add(CAN_WAIT).addIf(continues && !row.is("seekTo", "END"), REDELIVERS);
        if (row.is("batching", true)) {
            kafkaBatches(row);
        } else {
            kafkaRecords(row);
        }
        long millis = number(added.get("max.poll.interval.ms"), number(row.get("maxPollIntervalMs"), 300_000));
        row.deadline = new Deadline(Duration.ofMillis(millis), "Kafka's max.poll.interval.ms");
    }

    /**
     * Describes a Kafka consumer that takes single records. Camel pauses a consumer to stop it, and a paused one
     * ignores breakOnFirstError and commits past the failed record.
     */
    private static void kafkaRecords(Row row) {
        boolean commits = !row.is("autoCommitEnable", false);
        row.losesIf(
                !row.is("breakOnFirstError", true),
                FindingId.KAFKA_SKIPS_RECORD,
                "skips the record",
                "Set breakOnFirstError=true" + (commits ? "&" + OWN_COMMITS : "") + " on the consumer");
        if (commits) {
            row.lossWhilePaused = new Risk(
                    FindingId.KAFKA_COMMITS_AT_STOP,
                    "its consumer commits past the record while Camel stops the route",
                    "Set " + OWN_COMMITS + " on the consumer");
        }
    }

    /** With auto-commit, Camel commits a failed batch too. Only manual commits without a factory switch that off. */
    private static void kafkaBatches(Row row) {
        boolean isManual = row.is("allowManualCommit", true);
        boolean commits = !row.is("autoCommitEnable", false) && (!isManual || row.has("kafkaManualCommitFactory"));
        String remedy = "Set breakOnFirstError=true&" + (isManual ? "autoCommitEnable=false" : OWN_COMMITS)
                + " on the consumer" + (isManual ? "" : LAST_STEP);
        row.losesIf(
                commits || !row.is("breakOnFirstError", true),
                FindingId.KAFKA_LOSES_BATCH,
                commits ? "commits the failed batch" : "skips the batch",
                remedy);
        if (CamelVersionCheck.isBefore(row.camelVersion, "4.15")) {
            row.lossWhilePaused = new Risk(
                    FindingId.KAFKA_BATCH_ON_OLD_CAMEL,
                    "its consumer skips the batch, because Camel 4.14 ignores breakOnFirstError for batches",
                    "Upgrade Camel, or remove batching");
        }
    }

    private static void file(Row row) {
        boolean sorts = row.has("sortBy") || row.has("sorter") || (row.has("preSort") && !row.is("preSort", false));
        row.add(CAN_WAIT, REDELIVERS).addIf(sorts && !row.is("synchronous", true), SORTS);
        row.losesIf(row.has("moveFailed"), FindingId.MOVE_FAILED, "parks the file", "Remove moveFailed" + BAD_INPUT);
        row.losesIf(row.has("preMove"), FindingId.PRE_MOVE, "does not find the file again", "Remove preMove");
        row.losesIf(
                String.valueOf(row.get("readLock")).startsWith("idempotent")
                        && row.is("readLockRemoveOnRollback", false)
                        && !(row.get("idempotentRepository")
                                instanceof FeatureMarkers.Keys), // ours frees it after a loss
                FindingId.READ_LOCK_KEPT,
                "counts the file as done",
                "Remove readLockRemoveOnRollback=false" + BAD_INPUT);
    }

    private static void sql(Row row) {
        boolean goesOn = !row.is("transacted", true);
        row.add(CAN_WAIT, REDELIVERS);
        row.losesIf(
                goesOn && row.has("onConsumeFailed"),
                FindingId.SQL_CONSUME_FAILED,
                "marks the row",
                "Remove onConsumeFailed" + BAD_INPUT);
        row.losesIf(
                goesOn && row.has("onConsumeBatchComplete") && !row.has("onConsume"),
                FindingId.SQL_BATCH_COMPLETE,
                "still runs onConsumeBatchComplete",
                "Mark each row with onConsume instead");
    }

    private static void myBatis(Row row) {
        row.add(CAN_WAIT)
                .losesIf(
                        row.has("onConsume"),
                        FindingId.MYBATIS_ON_CONSUME,
                        "still runs onConsume",
                        "Mark the row in the last step instead");
    }

    private static void mail(Row row) {
        row.add(CAN_WAIT, REDELIVERS)
                .losesIf(
                        row.is("peek", false) && !row.is("unseen", false),
                        FindingId.MAIL_WITHOUT_PEEK,
                        "has marked the mail as seen",
                        "Remove peek=false");
    }

    /**
     * Describes an SQS consumer. Camel extends a visibility time-out only if the URI states it. Otherwise that of the
     * queue counts, which is 30 s by default.
     */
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
                FindingId.EARLY_ACKNOWLEDGEMENT,
                "acknowledges the message",
                "Remove acknowledgeMode and asyncConsumer");
        row.losesIf(
                !row.has("retry"),
                FindingId.RABBITMQ_GIVES_UP,
                "gives the message up after maximumRetryAttempts",
                "Set retry to an interceptor with an ImmediateRequeueMessageRecoverer" + BAD_INPUT);
    }

    /**
     * Describes an Azure Service Bus consumer. The lock duration of its queue is unknown. It is a minute by default, so
     * a renewal that is shorter than that sets no deadline.
     */
    private static void serviceBus(Row row) {
        boolean deletes = row.is("serviceBusReceiveMode", "RECEIVE_AND_DELETE");
        row.add(CAN_WAIT).addIf(!deletes, RECEIVES_COPIES).addIf(!deletes, RENEWS_ON_ITS_THREAD);
        long millis = number(row.get("maxAutoLockRenewDuration"), 0);
        if (millis >= 60_000 && !row.has("processorClient")) {
            row.deadline = new Deadline(Duration.ofMillis(millis), "Service Bus's maxAutoLockRenewDuration");
        }
        row.losesIf(
                deletes,
                FindingId.EARLY_ACKNOWLEDGEMENT,
                "has deleted the message",
                "Set serviceBusReceiveMode=PEEK_LOCK");
        row.losesIf(
                row.is("enableDeadLettering", true),
                FindingId.SERVICE_BUS_DEAD_LETTER,
                "parks the message",
                "Remove enableDeadLettering" + BAD_INPUT);
    }

    /**
     * Describes a Google Pub/Sub consumer, whose thread waits for the exchange. With synchronousPull nobody extends the
     * subscription's deadline, which is unknown. With ackMode=NONE the route may have acknowledged the message, so a
     * failure could lose it.
     */
    private static void pubSub(Row row) {
        long seconds = row.is("synchronousPull", true) ? 0 : number(row.get("maxAckExtensionPeriod"), 0);
        boolean endsEarly = seconds < Duration.ofHours(1).toSeconds();
        row.add(CAN_WAIT).addIf(endsEarly, RECEIVES_COPIES);
        if (endsEarly && seconds > 0 && !row.is("ackMode", "NONE")) {
            row.deadline = new Deadline(Duration.ofSeconds(seconds), "Pub/Sub's maxAckExtensionPeriod");
        }
    }

    private static void pulsar(Row row) {
        long millis = number(row.get("ackTimeoutMillis"), 0);
        row.add(CAN_WAIT).addIf(millis > 0, RECEIVES_COPIES);
        row.losesIf(
                row.uri.contains("non-persistent:"),
                FindingId.PULSAR_NON_PERSISTENT,
                "does not get the message again",
                "Use a persistent topic");
        if (millis > 0 && !row.has("maxRedeliverCount")) {
            row.deadline = new Deadline(Duration.ofMillis(millis), "Pulsar's ackTimeoutMillis");
        }
    }

    private static void mqtt(Row row, String clean) {
        row.losesIf(
                !row.is("manualAcksEnabled", true) || !row.is(clean, false) || row.is("qos", 0),
                FindingId.MQTT_NO_REDELIVERY,
                "does not get the message again",
                "Forward it to a queue, such as jms: with transacted=true, and do the work there");
    }

    /** Returns the value if it is a positive number, and a duration in milliseconds. */
    private static long number(@Nullable Object value, long otherwise) {
        String text = String.valueOf(value instanceof Duration time ? (Object) time.toMillis() : value);
        return POSITIVE.matcher(text).matches() ? Long.parseLong(text) : otherwise;
    }

    /** The options of one consumer, and what its row concludes from them. */
    static final class Row {

        private final String uri;
        private final String camelVersion;
        private final Function<String, @Nullable Object> options;
        private final Set<Trait> traits = EnumSet.noneOf(Trait.class);
        private final List<Risk> losses = new ArrayList<>();
        private @Nullable Risk lossWhilePaused;
        private @Nullable Deadline deadline;

        Row(String uri, String camelVersion, Function<String, @Nullable Object> options) {
            this.uri = uri;
            this.camelVersion = camelVersion;
            this.options = options;
        }

        ConsumerProfile profile() {
            if (!losses.isEmpty()) {
                traits.remove(REDELIVERS);
                return new ConsumerProfile(traits, List.copyOf(losses), Optional.empty(), Optional.empty());
            }
            return new ConsumerProfile(
                    traits, List.of(), Optional.ofNullable(lossWhilePaused), Optional.ofNullable(deadline));
        }

        private Row add(Trait... more) {
            traits.addAll(List.of(more));
            return this;
        }

        private Row addIf(boolean applies, Trait trait) {
            return applies ? add(trait) : this;
        }

        private void losesIf(boolean applies, FindingId id, String how, String cure) {
            if (applies) {
                losses.add(new Risk(id, "its consumer " + how, cure));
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
