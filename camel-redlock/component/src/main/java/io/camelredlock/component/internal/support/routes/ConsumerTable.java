// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import static io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait.AWAITS_NEW_CONNECTION;
import static io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait.CAN_WAIT;
import static io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait.HARMS_IF_LATE;
import static io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait.IN_DOUBT;
import static io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait.IN_MEMORY;
import static io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait.ONE_MESSAGE_PER_TRANSACTION;
import static io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait.OPENS_DATABASE;
import static io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait.PARKS_FILES;
import static io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait.RECEIVES_COPIES;
import static io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait.REDELIVERS;
import static io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait.SHARES_SESSION;
import static java.util.Map.entry;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Deadline;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.support.PluginHelper;
import org.apache.camel.support.ScheduledPollEndpoint;
import org.apache.camel.support.processor.idempotent.MemoryIdempotentRepository;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * Describes Camel's consumers, with one row for each {@linkplain EndpointInspector#isOf kind}. Camel does not
 * tell whether a source delivers a failed item again, but the findings and the handling of an outage depend on such
 * facts. A new kind needs a row here and its lines in {@code ConsumerTableTest}. An option that cannot be read counts
 * as not set. A guess must fail on the safe side: an item that is wrongly expected again passes all its rescuers.
 */
public final class ConsumerTable {

    static final Map<String, Consumer<ConsumerRow>> ROWS = Map.ofEntries(
            entry("seda", row -> row.add(CAN_WAIT, IN_MEMORY)),
            entry("disruptor", row -> row.add(CAN_WAIT, IN_MEMORY)),
            entry("jms", ConsumerTable::jms),
            entry("sjms", ConsumerTable::simpleJms),
            entry("kafka", ConsumerTable::kafka),
            entry("file", ConsumerTable::file),
            entry("sql", DatabaseRows::sql),
            entry("jpa", DatabaseRows::jpa),
            entry("mybatis", DatabaseRows::myBatis),
            entry("mail", ConsumerTable::mail),
            entry("aws2.sqs", ConsumerTable::sqs),
            entry("aws2.s3", ConsumerTable::s3),
            entry("minio", row -> row.add(CAN_WAIT, REDELIVERS, RECEIVES_COPIES).doubtIfItRunsOut()),
            entry("springrabbit", ConsumerTable::rabbit),
            entry("azure.servicebus", ConsumerTable::serviceBus),
            entry("google.pubsub", ConsumerTable::pubSub),
            entry("pulsar", ConsumerTable::pulsar),
            entry("paho", row -> mqtt(row, "cleanSession")),
            entry("paho.mqtt5", ConsumerTable::mqtt5),
            entry("timer", ConsumerTable::timer),
            entry("scheduler", ConsumerRow::doubtIfItRunsOut),
            entry("quartz", ConsumerTable::quartz));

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

    /** The constant of {@code jakarta.jms.Session}, which the application may lack. */
    private static final int CLIENT_ACKNOWLEDGE = 2;

    private static final int EARLY_DELIVERIES = 3;

    private static final Pattern NO_QUEUE = Pattern.compile("[^:]+:(//)?(topic|temp[\\w-]*):.*");
    private static final String FOLDER = "(file|ftps?|sftp|mina-sftp|smb|azure-files):";
    private static final Pattern TAKES_FILE = Pattern.compile("(?i)(?!.*[?&]noop=true)" + FOLDER);
    private static final Pattern PARKS_FILE =
            Pattern.compile("(?i)" + FOLDER + ".*[?&](move-?failed|pre-?move|done-?file-?name)=");
    private static final Pattern RETURNS_FILE =
            Pattern.compile("(?i)(?!.*[?&](processStrategy=|readLockRemoveOnRollback=false))" + FOLDER);
    private static final Pattern WITH_YEAR = Pattern.compile("([^ +]+[ +]+){6}\\d.*");
    private static final Pattern POSITIVE = Pattern.compile("[1-9]\\d{0,14}");
    private static final Pattern TOPIC = Pattern.compile("[^:]+:(//)?topic:(?!.*::).*"); // a::b is a queue of Artemis

    /**
     * The handler that sets a bad item aside. Without its last step, {@code delete=true} or an acknowledgement would
     * destroy the item.
     */
    private static final String SET_ASIDE =
            "onException(YourBadInputException.class).handled(true).useOriginalMessage()"
                    + ".to(\"file:{{rejected}}?fileName=${exchangeId}-${file:onlyname}&allowNullBody=true\")"
                    + ". A map or a list, such as a row, needs convertBodyTo(String.class) before it is written"
                    + ". In a split with stopOnException, give it continued(true), because handled(true) drops the remaining parts";

    /** Continues a cure that takes away the consumer's own way to get rid of a bad item. */
    private static final String BAD_INPUT = ", and write a bad item to a folder with " + SET_ASIDE;

    private static final String BAD_RECORD =
            ". A bad record then holds up its partition, so write it to a folder with " + SET_ASIDE;

    /** Camel's own transaction manager would subscribe anew for each message, and so miss those of a topic. */
    private static final String TRANSACTED = "transacted=true&lazyCreateTransactionManager=false on the consumer";

    private static final String ERROR_QUEUE =
            ". In a transaction, a handler that sends to an error queue needs handled(true), or the rollback undoes its send";

    private static final String MANUAL_COMMITS =
            "autoCommitEnable=false&allowManualCommit=true&kafkaManualCommitFactory=#class:";

    /** Our factories are named as text, because their classes load only together with camel-kafka. */
    private static final String FACTORY = "io.camelredlock.component.KafkaRecordCommits";

    private static final String BATCH_COMMITS =
            MANUAL_COMMITS + "org.apache.camel.component.kafka.consumer.DefaultKafkaManualCommitFactory";

    /**
     * Without the first option, a new leader would skip the records of a partition for which the group has committed
     * nothing yet. Without the second, Camel before 4.22 answers an unreadable record by moving in all partitions.
     */
    private static final String EARLIEST = "autoOffsetReset=earliest&pollOnError=RECONNECT on the consumer";

    private static final String OFFSETS_FIRST =
            ". Kafka then reads each partition without a committed offset from its start, so"
                    + " first set the group's offsets if the application has run before";

    private static final String OWN_COMMITS = MANUAL_COMMITS + FACTORY + "&" + EARLIEST + OFFSETS_FIRST;

    /** The advice to commit in the route's last step. Camel commits no Kafka batch once auto-commit is off. */
    private static final String LAST_STEP =
            ", and add a last step that commits the last record of each partition in the batch through its header CamelKafkaManualCommit";

    private ConsumerTable() {}

    /**
     * Returns what the endpoint's consumer does with its items. If a JMS consumer seems to lose them, this reads its
     * options again by reflection: Camel generates no getters for a subclass of JmsComponent, and none for the mode
     * that its factory methods set.
     */
    public static ConsumerProfile profileOf(Endpoint endpoint) {
        if (EndpointInspector.isOf(endpoint, "sql")) {
            return profileOf(endpoint, SqlStatements::option);
        }
        if (EndpointInspector.isOf(endpoint, "jpa")) { // the class of its entities is no option
            return profileOf(endpoint, ConsumerTable::optionOrProperty);
        }
        ConsumerProfile plain = profileOf(endpoint, EndpointInspector::option);
        return plain.losses().isEmpty() || !EndpointInspector.isOf(endpoint, "jms")
                ? plain
                : profileOf(endpoint, ConsumerTable::optionOrProperty);
    }

    private static ConsumerProfile profileOf(
            Endpoint endpoint, BiFunction<Endpoint, String, @Nullable Object> options) {
        Endpoint source = EndpointInspector.sourceOf(endpoint);
        ConsumerRow row = new ConsumerRow(source.getEndpointUri(), name -> options.apply(source, name));
        EndpointInspector.kindsOf(source)
                .forEach(kind -> ROWS.getOrDefault(kind, _ -> {}).accept(row));
        return row.profile();
    }

    @SuppressWarnings("NullAway") // Camel returns the default as it is.
    private static @Nullable Object optionOrProperty(Endpoint source, String name) {
        return EndpointInspector.hasOption(source, name)
                ? EndpointInspector.option(source, name)
                : PluginHelper.getBeanIntrospection(source.getCamelContext())
                        .getOrElseProperty(source, name, null, false);
    }

    /** Asks about the consumer that created the exchange. It is quick, and so leaves each SQL query uncertain. */
    public static boolean has(Exchange exchange, Trait trait) {
        Endpoint from = exchange.getFromEndpoint();
        return from != null && profileOf(from, EndpointInspector::option).has(trait);
    }

    /**
     * Whether the consumer's exchange has a JMS message in its fourth delivery or a later one. A broker gives a message
     * up in the end, ActiveMQ after seven deliveries and Artemis after ten, and may then drop it.
     */
    public static boolean isLateDelivery(Exchange item) {
        Endpoint from = item.getFromEndpoint();
        return from != null
                && EndpointInspector.isOf(from, "jms", "sjms")
                && item.getMessage().getHeader("JMSXDeliveryCount") instanceof Number deliveries
                && deliveries.intValue() > EARLY_DELIVERIES;
    }

    /** Whether the endpoint reads from a broker, or from a queue in this JVM. */
    public static boolean isQueueOrTopic(Endpoint endpoint) {
        return EndpointInspector.kindsOf(endpoint).stream().anyMatch(QUEUES::contains)
                || EndpointInspector.isOf(endpoint, "kafka");
    }

    /**
     * Whether the endpoint only starts its route at certain times. A file that a step polls is then the route's item.
     */
    public static boolean isScheduler(Endpoint endpoint) {
        return EndpointInspector.isOf(endpoint, "timer", "scheduler", "quartz", "cron");
    }

    /** Whether a step that polls this URI takes a file. With {@code noop}, it only looks something up. */
    public static boolean takesFile(String uri) {
        return TAKES_FILE.matcher(uri).lookingAt();
    }

    /** Whether a step that polls this URI hides its file from the next poll, if the exchange fails. */
    public static boolean parksFile(String uri) {
        return PARKS_FILE.matcher(uri).lookingAt();
    }

    /**
     * Whether a step that polls this URI may take something that a failure does not return, as from a queue, or that
     * its next poll does not find.
     */
    public static boolean mayTakeForGood(String uri) {
        return !uri.isEmpty()
                && (!RETURNS_FILE.matcher(uri).lookingAt() || (takesFile(uri) && VaryingFilters.mayVary(uri)));
    }

    /**
     * Whether the endpoint is a queue that gives up a message which keeps failing. Kafka can repeat one without a
     * limit.
     */
    public static boolean givesUpMessages(Endpoint endpoint) {
        return EndpointInspector.kindsOf(endpoint).stream().anyMatch(QUEUES::contains)
                || (EndpointInspector.isOf(endpoint, "kafka")
                        && !profileOf(endpoint).losses().isEmpty());
    }

    /**
     * Whether the consumer is known to finish its work at a stop. Behind {@code master:} it cannot be asked before its
     * term.
     */
    public static boolean isSuspendable(Endpoint endpoint) {
        return EndpointInspector.sourceOf(endpoint) instanceof ScheduledPollEndpoint
                || EndpointInspector.isOf(endpoint, "timer", "direct", "seda", "jms", "kafka");
    }

    /** Whether the broker drops the messages that a blocked consumer does not take, as MQTT's do beyond a limit. */
    public static boolean dropsBacklog(Endpoint endpoint) {
        return EndpointInspector.isOf(endpoint, "paho", "paho.mqtt5");
    }

    private static void jms(ConsumerRow row) {
        Object manager = row.get("transactionManager");
        boolean isManaged = manager != null && Spring.commits(manager, row.get("connectionFactory"));
        row.addIf(manager != null && !isManaged, OPENS_DATABASE);
        row.addIf(isManaged && Spring.needsXa(manager) && !row.is("transacted", true), IN_DOUBT);
        row.add(ONE_MESSAGE_PER_TRANSACTION).addIf(row.is("transacted", true), SHARES_SESSION);
        boolean acknowledgesLate = isManaged
                || row.is("transacted", true)
                || row.is("acknowledgementModeName", "CLIENT_ACKNOWLEDGE")
                || row.is("acknowledgementMode", CLIENT_ACKNOWLEDGE);
        // An acknowledgement would come before the end of an asynchronous route, and before the commit of a database.
        String cure = manager != null || row.is("asyncConsumer", true)
                ? "Set " + TRANSACTED
                        + ". A request that joins this transaction gets no reply, so send it through another connection factory"
                : "Set " + TRANSACTED
                        + ", and give the broker a dead letter queue. If the route waits for a JMS reply, which a transaction"
                        + " would hold up, set acknowledgementModeName=CLIENT_ACKNOWLEDGE instead, whose limits the manual links under Sources";
        broker(row, acknowledgesLate, row.is("subscriptionDurable", true), cure + ERROR_QUEUE);
    }

    private static void simpleJms(ConsumerRow row) {
        broker(row, row.is("acknowledgementMode", "CLIENT_ACKNOWLEDGE"), false, "Set transacted=true on the consumer");
    }

    private static void broker(ConsumerRow row, boolean acknowledgesLate, boolean isMarkedDurable, String cure) {
        boolean isDurable = isMarkedDurable || row.has("durableSubscriptionName");
        row.add(CAN_WAIT).addIf(isDurable || !NO_QUEUE.matcher(row.uri).matches(), REDELIVERS);
        row.addIf(row.is("transferException", true), IN_DOUBT); // the failure becomes the reply
        row.losesIf(
                !row.is("transacted", true) && (!acknowledgesLate || row.is("asyncConsumer", true)),
                FindingId.EARLY_ACKNOWLEDGEMENT,
                "acknowledges the message",
                cure);
        row.harmsClusterIf(
                !isDurable && TOPIC.matcher(row.uri).matches() && !row.spells("durable=true"), // an option of sjms2:
                FindingId.JMS_TOPIC_NOT_DURABLE,
                "reads a JMS topic without a durable subscription, so all that is sent between two leaders is lost",
                "Set clientId and durableSubscriptionName, to the same values on all members. The connections must be neither"
                        + " cached nor pooled, so on Spring Boot set spring.jms.cache.enabled=false, which slows down each send."
                        + " For a new subscription of jms: on a broker with JMS 2.0, you can keep a cache or pool with"
                        + " subscriptionShared=true&subscriptionDurable=true&subscriptionName=NAME instead."
                        + " If only live messages matter, acknowledge this finding");
    }

    /**
     * Describes a Kafka consumer. Its successor finds a failed record only if it continues where the group has stopped,
     * or from the beginning.
     */
    private static void kafka(ConsumerRow row) {
        Map<?, ?> added = row.get("additionalProperties") instanceof Map<?, ?> more ? more : Map.of();
        boolean continues = row.has("groupId")
                || added.containsKey("group.id")
                || row.has("offsetRepository")
                || row.is("autoOffsetReset", "earliest")
                || row.is("seekTo", "BEGINNING");
        row.add(CAN_WAIT).addIf(continues && !row.is("seekTo", "END"), REDELIVERS);
        boolean clientCommits = "true".equals(String.valueOf(added.get("enable.auto.commit")));
        row.addIf(clientCommits && row.is("autoCommitEnable", false), IN_DOUBT);
        if (row.is("batching", true)) {
            kafkaBatches(row);
        } else {
            kafkaRecords(row);
        }
        long millis = number(added.get("max.poll.interval.ms"), number(row.get("maxPollIntervalMs"), 300_000));
        row.deadline = new Deadline(Duration.ofMillis(millis), "Kafka's max.poll.interval.ms");
        if (!row.has("offsetRepository")) {
            kafkaPosition(row, added);
        }
        kafkaFactory(row);
    }

    /** Judges our own factories. A component passes its factory to all consumers, but only manual commits use it. */
    private static void kafkaFactory(ConsumerRow row) {
        Object factory = row.is("allowManualCommit", true) ? row.get("kafkaManualCommitFactory") : null;
        String type = factory == null ? "" : factory.getClass().getName();
        row.harmsAnyRouteIf(
                row.is("batching", true) && type.equals(FACTORY),
                FindingId.KAFKA_BATCH_UNCOMMITTED,
                "reads Kafka with batching=true, but its factory commits only single records. Unless a step commits,"
                        + " each start or change of leader repeats the topic or skips records",
                "Set batching=false on the consumer. Or set " + BATCH_COMMITS + "&" + EARLIEST + LAST_STEP
                        + OFFSETS_FIRST);
    }

    /**
     * Describes where a new leader begins to read. Without {@code groupId}, Camel invents a group, whatever the
     * additional properties say. A batch is a whole poll, and a route that may commit by itself has its own rule.
     */
    private static void kafkaPosition(ConsumerRow row, Map<?, ?> added) {
        boolean hasNoPosition = row.has("seekTo") || !row.has("groupId");
        boolean mayCommit = row.is("batching", true) || row.is("allowManualCommit", true);
        String forgets =
                ", so a new leader does not go on where the last one stopped. It skips records, or repeats all";
        String replays =
                ". If each leader should replay the topic, or read only live records, acknowledge this finding";
        row.harmsClusterIf(
                row.has("autoCommitEnable") && hasNoPosition, // the options of a subclass may be unreadable
                FindingId.KAFKA_FORGETS_POSITION,
                "reads Kafka " + (row.has("seekTo") ? "with seekTo" : "without a groupId") + forgets,
                "Give all members the same groupId, no seekTo, and " + EARLIEST + OFFSETS_FIRST + replays);
        row.harmsClusterIf(
                !hasNoPosition
                        && row.is("autoCommitEnable", false)
                        && !mayCommit
                        && !"true".equals(String.valueOf(added.get("enable.auto.commit"))),
                FindingId.KAFKA_FORGETS_POSITION,
                "reads Kafka with autoCommitEnable=false and cannot commit by itself" + forgets,
                "Set breakOnFirstError=true&" + OWN_COMMITS + replays);
        row.harmsClusterIf(
                row.is("autoCommitEnable", true) && !mayCommit,
                FindingId.KAFKA_REPEATS_POLL,
                "commits only whole polls of Kafka, so the next leader repeats the records of a poll that a change of leader has cut",
                "Set breakOnFirstError=true&" + OWN_COMMITS + BAD_RECORD);
    }

    /**
     * Describes a Kafka consumer that takes single records. Camel pauses a consumer to stop it, and a paused one
     * ignores breakOnFirstError and commits past the failed record.
     */
    private static void kafkaRecords(ConsumerRow row) {
        boolean commits = !row.is("autoCommitEnable", false);
        row.losesIf(
                !row.is("breakOnFirstError", true),
                FindingId.KAFKA_SKIPS_RECORD,
                "skips the record",
                "Set breakOnFirstError=true" + (commits ? "&" + OWN_COMMITS : " on the consumer") + BAD_RECORD);
        if (commits) {
            row.lossWhilePaused = new Risk(
                    FindingId.KAFKA_COMMITS_AT_STOP,
                    "its consumer commits past the record while Camel stops the route",
                    "Set " + OWN_COMMITS);
        }
    }

    /**
     * Without manual commits, Camel commits a failed batch too. Camel 4.22 then ignores autoCommitEnable, and reports
     * it as false. With a factory, Camel 4.18 commits that batch unless the option is off.
     */
    private static void kafkaBatches(ConsumerRow row) {
        boolean isManual = row.is("allowManualCommit", true);
        boolean commits = !isManual || (!row.is("autoCommitEnable", false) && row.has("kafkaManualCommitFactory"));
        String remedy = "Set breakOnFirstError=true&" + (isManual ? "autoCommitEnable=false" : BATCH_COMMITS)
                + "&" + EARLIEST + (isManual ? "" : LAST_STEP) + OFFSETS_FIRST
                + ". A bad record then holds up its partition, so catch its exception in your step, and store that record elsewhere";
        row.losesIf(
                commits || !row.is("breakOnFirstError", true),
                FindingId.KAFKA_LOSES_BATCH,
                commits ? "commits the failed batch" : "skips the batch",
                remedy);
    }

    private static void file(ConsumerRow row) {
        row.add(CAN_WAIT, REDELIVERS).doubtIfItRunsOut();
        row.addIf(row.has("processStrategy") || VaryingFilters.mayVary(row), IN_DOUBT);
        row.addIf(row.has("moveFailed") || row.has("preMove") || row.has("doneFileName"), PARKS_FILES);
        row.losesIf(
                String.valueOf(row.get("readLock")).startsWith("idempotent")
                        && row.is("readLockRemoveOnRollback", false)
                        && !(row.get("idempotentRepository")
                                instanceof FeatureMarkers.Keys), // ours frees it after a loss
                FindingId.READ_LOCK_KEPT,
                "counts the file as done",
                "Remove readLockRemoveOnRollback=false" + BAD_INPUT);
        row.harmsClusterIf(
                leavesFiles(row) && remembersInMemory(row),
                FindingId.FILES_REMEMBERED_IN_MEMORY,
                "leaves its files in place and remembers them in memory, so each new leader imports all of them again",
                "Move or delete the files, or give the consumer an io.camelredlock.component.RedlockIdempotentRepository,"
                        + " with the options of the manual's guide to processing each file once");
    }

    /** Without any option, Camel moves a local file to {@code .camel}, but leaves a remote one. */
    private static boolean leavesFiles(ConsumerRow row) {
        boolean isRemote = row.has("disconnect");
        return row.is("noop", true) || (isRemote && !row.is("delete", true) && !row.has("move") && !row.has("preMove"));
    }

    /**
     * {@code noop} turns {@code idempotent} on only with the first consumer. Until then, only the URI tells unset from
     * false.
     */
    private static boolean remembersInMemory(ConsumerRow row) {
        return row.has("idempotentRepository")
                ? row.get("idempotentRepository") instanceof MemoryIdempotentRepository
                : row.is("idempotent", true) || (row.is("noop", true) && !row.spells("idempotent=false"));
    }

    /**
     * Camel notes all objects of a poll as in progress, and a consumer that stops amid them does not take the rest
     * back.
     */
    private static void s3(ConsumerRow row) {
        row.add(CAN_WAIT, REDELIVERS).doubtIfItRunsOut().addIf(row.has("fileName"), RECEIVES_COPIES);
        row.harmsClusterIf(
                !row.has("fileName")
                        && row.get("inProgressRepository") instanceof MemoryIdempotentRepository
                        && !row.spells("inProgressRepository="),
                FindingId.S3_KEEPS_OBJECTS_IN_PROGRESS,
                "counts the rest of a poll of S3 as in progress after its term has ended, so it leaves those objects unread"
                        + " when this member leads again",
                "Set inProgressRepository=#inProgress, a bean from"
                        + " org.apache.camel.support.processor.idempotent.MemoryIdempotentRepository.memoryIdempotentRepository(10000),"
                        + " and clear that at each term with from(\"redlock:NAMESPACE\").filter(body().isEqualTo(\"gained\"))"
                        + ".to(\"bean:inProgress?method=clear\")");
    }

    /**
     * The stop of an IMAP consumer expunges the finished mails, which renumbers the others. POP3 finds a mail by its
     * id.
     */
    private static void mail(ConsumerRow row) {
        row.addIf((row.is("delete", true) || row.has("moveTo")) && !row.uri.startsWith("pop3"), HARMS_IF_LATE);
        boolean searchMayVary = row.has("searchTerm") && (!row.spells("searchTerm.") || row.query.contains("Date="));
        row.addIf(searchMayVary || row.has("postProcessAction"), IN_DOUBT);
        row.add(CAN_WAIT, REDELIVERS)
                .doubtIfItRunsOut()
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
    private static void sqs(ConsumerRow row) {
        row.add(CAN_WAIT, REDELIVERS).doubtIfItRunsOut();
        if (!row.is("extendMessageVisibility", true) || number(row.get("visibilityTimeout"), 0) == 0) {
            long seconds = number(row.get("visibilityTimeout"), number(row.get("defaultVisibilityTimeout"), 30));
            row.add(RECEIVES_COPIES);
            row.deadline = new Deadline(
                    Duration.ofSeconds(seconds),
                    "SQS's visibility time-out (set visibilityTimeout and extendMessageVisibility=true to extend it)");
        }
    }

    /**
     * Camel's own retry drops the message after the last attempt, even with rejectAndDontRequeue=false. By default the
     * broker takes a delivery back after 30 minutes, and Spring's retry runs the route up to four times for it.
     */
    private static void rabbit(ConsumerRow row) {
        row.add(CAN_WAIT);
        row.deadline = new Deadline(
                Duration.ofMinutes(30).dividedBy(4),
                "RabbitMQ's consumer_timeout, which the attempts of a retry share");
        row.losesIf(
                row.is("acknowledgeMode", "NONE") || row.is("asyncConsumer", true),
                FindingId.EARLY_ACKNOWLEDGEMENT,
                "acknowledges the message",
                "Remove acknowledgeMode and asyncConsumer");
        row.losesIf(
                !row.has("retry"),
                FindingId.RABBITMQ_GIVES_UP,
                "gives the message up after maximumRetryAttempts",
                "Set retry to an interceptor with an org.springframework.amqp.rabbit.retry.ImmediateRequeueMessageRecoverer"
                        + BAD_INPUT);
        row.harmsClusterIf(
                number(row.get("prefetchCount"), 1) > 1,
                FindingId.RABBITMQ_PREFETCHES,
                "prefetches several messages from RabbitMQ, so after a lost lease it works through them beside the next leader",
                "Set prefetchCount=1 on the consumer");
    }

    /**
     * Describes an Azure Service Bus consumer. The lock duration of its queue is unknown. It is a minute by default, so
     * a renewal that is shorter than that sets no deadline.
     */
    private static void serviceBus(ConsumerRow row) {
        boolean deletes = row.is("serviceBusReceiveMode", "RECEIVE_AND_DELETE");
        row.add(CAN_WAIT).addIf(!deletes, RECEIVES_COPIES);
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
    private static void pubSub(ConsumerRow row) {
        long seconds = row.is("synchronousPull", true) ? 0 : number(row.get("maxAckExtensionPeriod"), 0);
        boolean endsEarly = seconds < Duration.ofHours(1).toSeconds();
        row.add(CAN_WAIT).addIf(endsEarly, RECEIVES_COPIES);
        if (endsEarly && seconds > 0 && !row.is("ackMode", "NONE")) {
            row.deadline = new Deadline(Duration.ofSeconds(seconds), "Pub/Sub's maxAckExtensionPeriod");
        }
    }

    private static void pulsar(ConsumerRow row) {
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

    private static void mqtt(ConsumerRow row, String clean) {
        boolean isKept = row.is("manualAcksEnabled", true) && row.is(clean, false) && !row.is("qos", 0);
        row.add(CAN_WAIT).addIf(isKept, AWAITS_NEW_CONNECTION);
        row.losesIf(
                !isKept,
                FindingId.MQTT_NO_REDELIVERY,
                "does not get the message again",
                "Forward it to a queue, and do the work there. A lost lease then still loses what a leader has received but not"
                        + " forwarded, so a clustered route keeps this finding: acknowledge it. To lose nothing, use paho-mqtt5: with"
                        + " manualAcksEnabled=true and a durable session instead, as the manual's guide for subscribers does");
        row.harmsClusterIf(
                row.is(clean, false) && row.is("qos", 2),
                FindingId.MQTT_QOS_2,
                "has a durable MQTT session with QoS 2, so a change of leader loses the messages that the client has received but not begun",
                "Set qos=1, and make a repeat harmless");
    }

    private static void mqtt5(ConsumerRow row) {
        mqtt(row, "cleanStart");
        row.harmsClusterIf(
                row.is("cleanStart", false)
                        && !(row.get("sessionExpiryInterval") instanceof Number seconds && seconds.longValue() > 0),
                FindingId.MQTT_SESSION_ENDS,
                "has cleanStart=false, but its MQTT 5 session ends with its connection, so all that is sent between two leaders is lost",
                "Set sessionExpiryInterval to the seconds for which the broker must keep the messages, such as 86400");
    }

    /** Without a positive period, a timer fires once. */
    private static void timer(ConsumerRow row) {
        row.doubtIfItRunsOut().addIf(number(row.get("period"), 0) == 0, IN_DOUBT);
    }

    /** A trigger that fires more often loses its first firing too, but the next one soon makes up for it. */
    private static void quartz(ConsumerRow row) {
        Map<?, ?> trigger = row.get("triggerParameters") instanceof Map<?, ?> given ? given : Map.of();
        boolean ends = row.has("cron")
                ? WITH_YEAR.matcher(String.valueOf(row.get("cron"))).matches()
                : String.valueOf(trigger.get("repeatCount")).matches("\\d+");
        row.addIf(ends || trigger.containsKey("endAt"), IN_DOUBT);
        row.harmsClusterIf(
                !row.has("cron")
                        && ("0".equals(String.valueOf(trigger.get("repeatCount")))
                                || number(trigger.get("repeatInterval"), 0)
                                        >= Duration.ofHours(1).toMillis()),
                FindingId.QUARTZ_FIRST_FIRING,
                "has a simple Quartz trigger behind master:, whose first firing comes before this member leads, and is lost",
                "For work at the start of each term, use timer: behind master:. For a schedule, remove master:, and begin the route"
                        + " with a step to redlock:NAME?operation=oncePerTick");
    }

    /** Returns the value if it is a positive number, and a duration in milliseconds. */
    private static long number(@Nullable Object value, long otherwise) {
        String text = String.valueOf(value instanceof Duration time ? (Object) time.toMillis() : value);
        return POSITIVE.matcher(text).matches() ? Long.parseLong(text) : otherwise;
    }

    /** Loaded only for {@code jms:}, which brings spring-tx. */
    private static final class Spring {

        /** We cannot tell whether the connection factory has XA, because pools wrap it. */
        static boolean needsXa(@Nullable Object manager) {
            return manager instanceof JtaTransactionManager;
        }

        /** Whether the manager's transactions include the broker. Those of a database's manager do not. */
        static boolean commits(Object manager, @Nullable Object connections) {
            return needsXa(manager)
                    || (manager instanceof ResourceTransactionManager local
                            && connections != null
                            && TransactionSynchronizationUtils.sameResourceFactory(local, connections));
        }
    }
}
