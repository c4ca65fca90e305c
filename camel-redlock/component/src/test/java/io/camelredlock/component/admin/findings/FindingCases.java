// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static io.camelredlock.component.admin.findings.RoutesAtRest.led;
import static io.camelredlock.component.admin.findings.RoutesAtRest.underPolicy;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.KafkaBroker;
import io.camelredlock.component.fixture.TestRoutes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.file.cluster.FileLockClusterService;
import org.apache.camel.component.quartz.QuartzComponent;
import org.apache.camel.impl.cluster.ClusteredRoutePolicyFactory;
import org.apache.camel.model.AggregateDefinition;
import org.apache.camel.model.OnExceptionDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.util.StringHelper;
import org.quartz.simpl.RAMJobStore;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** For each id, a route that gets the finding, and that route with the cure. */
public final class FindingCases {

    /**
     * The id, the URI of a consumer with {@code [BEFORE>AFTER]} where the cure changes it, and the words of that cure.
     * Without those, the cure must spell what it adds. An asterisk stands for {@code master:}.
     */
    private static final String CONSUMERS = """
            early-acknowledgement | *jms:a?[>acknowledgementModeName=CLIENT_ACKNOWLEDGE]
            early-acknowledgement | *jms:a?asyncConsumer=true&[>TRANSACTED]
            early-acknowledgement | *jms:a?[>TRANSACTED]
            jms-topic-not-durable | *jms:topic:a?TRANSACTED[>&clientId=b&durableSubscriptionName=c] | Set clientId and durableSubscriptionName
            jms-topic-not-durable | *jms:topic:a?TRANSACTED&[>subscriptionShared=true&subscriptionDurable=true&subscriptionName=NAME]
            jms-topic-not-durable | *jms:topic:b?TRANSACTED[>&clientId=b&durableSubscriptionName=c] | spring.jms.cache.enabled=false
            queue-in-memory | *[seda:a>jms:a?TRANSACTED] | jms: with TRANSACTED
            kafka-skips-record | *kafka:a?groupId=b&[>breakOnFirstError=true&COMMITS&EARLIEST]
            kafka-repeats-poll | *kafka:a?groupId=b&[>breakOnFirstError=true&COMMITS&EARLIEST]
            kafka-loses-batch | *kafka:a?groupId=b&batching=true&[>breakOnFirstError=true&LAST_STEP&EARLIEST]
            kafka-forgets-position | *kafka:a?groupId=b&[breakOnFirstError=true&autoCommitEnable=false>breakOnFirstError=true&COMMITS&EARLIEST]
            kafka-forgets-position | *kafka:a?breakOnFirstError=true&COMMITS[>&groupId=b&EARLIEST] | the same groupId, no seekTo, and EARLIEST
            kafka-forgets-position | *kafka:a?breakOnFirstError=true&COMMITS&groupId=b[&seekTo=BEGINNING>] | no seekTo
            kafka-batch-uncommitted | kafka:a?groupId=b&COMMITS&[batching=true>batching=false]
            kafka-batch-uncommitted | kafka:a?groupId=b&batching=true&[COMMITS>LAST_STEP&EARLIEST]
            pre-move | *file:{{folder}}?[preMove=busy>] | Remove preMove
            read-lock-kept | *file:{{folder}}?readLock=idempotent&idempotentRepository=#memory[&readLockRemoveOnRollback=false>] | Remove readLockRemoveOnRollback=false
            files-remembered-in-memory | *file:{{folder}}?[noop=true>move=done] | Move or delete the files
            files-remembered-in-memory | *file:{{folder}}?noop=true[>&idempotent=false&ONCE&KEY] | io.camelredlock.component.RedlockIdempotentRepository
            sql-batch-complete | *sql:select 1?[onConsumeBatchComplete>onConsume]=a
            mqtt-no-redelivery | *paho-mqtt5:a?cleanStart=false&qos=1&sessionExpiryInterval=60&[>manualAcksEnabled=true]
            mqtt-qos-2 | *paho-mqtt5:a?cleanStart=false&manualAcksEnabled=true&sessionExpiryInterval=60&[>qos=1]
            mqtt-session-ends | *paho-mqtt5:a?cleanStart=false&manualAcksEnabled=true&qos=1[>&sessionExpiryInterval=86400] | Set sessionExpiryInterval
            quartz-first-firing | *[quartz:a?trigger.repeatCount=0>timer:a?repeatCount=1] | use timer: behind master:
            repository-refused | file:{{folder}}?idempotentRepository=#once&KEY&[>readLock=idempotent]
            file-name-as-key | file:{{folder}}?ONCE&[>KEY]
            key-grows | file:{{folder}}?idempotentRepository=#once&KEY&readLock=[changed&idempotent=true>idempotent-changed&idempotent=false] | readLock=idempotent-changed and idempotent=false
            pre-move-with-repository | file:{{folder}}?ONCE&KEY[&preMove=busy>] | Remove that option
            finished-files-fill-poll | file:{{folder}}?ONCE&noop=true&idempotent=false&KEY&extendedAttributes=basic:size[&maxMessagesPerPoll=5>] | Remove maxMessagesPerPoll
            in-progress-with-noop | ftp://{{server}}/a?noop=true&maxMessagesPerPoll=5&[inProgressRepository>idempotentRepository]=#once
            """;

    /** The same, for the components that only the module {@code sources} has. */
    private static final String FURTHER_CONSUMERS = """
            mail-without-peek | *imap://{{server}}?[peek=false>] | Remove peek=false
            mybatis-on-consume | *mybatis:orders?[onConsume=mark>] | Mark the row in the last step
            rabbitmq-gives-up | *spring-rabbitmq:a?prefetchCount=1[>&retry=#requeue] | org.springframework.amqp.rabbit.retry.ImmediateRequeueMessageRecoverer
            rabbitmq-prefetches | *spring-rabbitmq:a?retry=#requeue&[>prefetchCount=1]
            early-acknowledgement | *spring-rabbitmq:a?retry=#requeue&prefetchCount=1[&acknowledgeMode=NONE>] | Remove acknowledgeMode
            s3-keeps-objects-in-progress | *aws2-s3:cases?amazonS3Client=#s3&[>inProgressRepository=#inProgress]
            service-bus-dead-letter | *azure-servicebus:a?connectionString=RAW({{bus}})[&enableDeadLettering=true>] | Remove enableDeadLettering
            early-acknowledgement | *azure-servicebus:a?connectionString=RAW({{bus}})&serviceBusReceiveMode=[RECEIVE_AND_DELETE>PEEK_LOCK]
            pulsar-non-persistent | *pulsar:[non-persistent>persistent]://a/b/c?serviceUrl=pulsar://{{server}} | Use a persistent topic
            """;

    private static final Pattern CHANGE = Pattern.compile("\\[(.*)>(.*)]");
    private static final String FOLDER = "file:{{folder}}";
    private static final String KAFKA = "kafka:a?groupId=b&breakOnFirstError=true";
    private static final String CRON = "quartz:a?cron=0+0+3+*+*+?";
    private static final String LOCK = "redlock:order";
    private static final String TICK = "redlock:report?operation=oncePerTick";
    private static final String WAITS = "waitForTaskToComplete=Always&timeout=0";

    private final List<FindingCase> cases = new ArrayList<>();

    private FindingCases() {
        CONSUMERS.lines().forEach(line -> addConsumer(line, false));
        FURTHER_CONSUMERS.lines().forEach(line -> addConsumer(line, true));
        addPollsAndSplits();
        addSubscribers();
        addLocks();
        addKeys();
        addCalls();
        addSharedGroups();
        addKamelets();
        addForeignService();
        addSchedules();
    }

    public static List<FindingCase> all() {
        return List.copyOf(new FindingCases().cases);
    }

    private void add(String id, String advice, FindingCase.Routes routes) {
        cases.add(new FindingCase(id, advice, false, routes));
    }

    private void addConsumer(String line, boolean needsFurtherComponent) {
        String[] cells = line.replace("*", "master:orders:")
                .replace("TRANSACTED", "transacted=true&lazyCreateTransactionManager=false")
                .replace("COMMITS", KafkaBroker.COMMITS_ITSELF)
                .replace("OUR_PACKAGE", StringHelper.beforeLast(KafkaBroker.COMMITS_ITSELF, "."))
                .replace("LAST_STEP", KafkaBroker.ROUTE_COMMITS)
                .replace("EARLIEST", "autoOffsetReset=earliest&pollOnError=RECONNECT")
                .replace("ONCE", "readLock=idempotent&idempotentRepository=#once")
                .replace("KEY", "idempotentKey=${file:name}-${file:size}-${file:modified}")
                .split(" \\| ", -1);
        String added =
                CHANGE.matcher(cells[1]).results().findAny().orElseThrow().group(2);
        cases.add(new FindingCase(
                cells[0], cells.length > 2 ? cells[2] : added, needsFurtherComponent, (r, isCured) -> {
                    String uri = CHANGE.matcher(cells[1]).replaceAll(isCured ? "$2" : "$1");
                    r.from(uri.replaceFirst("[?&]$", "")).log("works");
                }));
    }

    private void addPollsAndSplits() {
        add("handler-behind-queue", "Use direct:", (r, isCured) -> {
            String next = isCured ? "direct:work" : "seda:work";
            r.from(FOLDER).to(LOCK).to(next);
            r.from(next).errorHandler(r.deadLetterChannel("log:dead")).log("works");
        });
        add(
                "poll-pre-move",
                "Remove preMove",
                (r, isCured) -> led(r, "a", "timer:a").poll(FOLDER + (isCured ? "" : "?preMove=busy")));
        add("split-drops-parts", "continued(true)", (r, isCured) -> {
            OnExceptionDefinition clause = r.onException(NumberFormatException.class);
            (isCured ? clause.continued(true) : clause.handled(true)).to("log:rejected");
            led(r, "a", FOLDER).split(r.body()).stopOnException().to("log:part");
        });
    }

    private void addSubscribers() {
        add(
                "kafka-commits-at-stop",
                KafkaBroker.COMMITS_ITSELF,
                (r, isCured) -> r.from(KAFKA + (isCured ? "&" + KafkaBroker.COMMITS_ITSELF : ""))
                        .to(LOCK));
        add(
                "mqtt-no-redelivery",
                "keeps this finding: acknowledge it",
                (r, isCured) -> led(r, "a", "paho:a").to(isCured ? "jms:work" : "log:work"));
        add("error-queue-rolled-back", "handled(true)", (r, isCured) -> {
            r.onException(Exception.class).handled(isCured).to("jms:errors");
            led(r, "a", "jms:a?transacted=true");
        });
        add("error-queue-rolled-back", "a component with a connection factory of its own", (r, isCured) -> {
            r.getContext().addComponent("other", new JmsBroker().component());
            r.onException(Exception.class).to(isCured ? "other:errors" : "jms:errors");
            r.from("jms:a?transacted=true").to(LOCK);
        });
        add(
                "unsuspendable-consumer",
                RedlockLeadershipPolicy.class.getName() + " with stopConsumerFirst=true",
                (r, isCured) -> {
                    r.getContext().addEndpoint("unknown://feed", new SourceFindingsTest.Unknown());
                    led(r, "a", "unknown://feed")
                            .routePolicy(isCured ? TestRoutes.stopConsumerFirst() : new RedlockLeadershipPolicy())
                            .resequence(r.body())
                            .log("sorted");
                });
    }

    private void addLocks() {
        add(
                "plain-adopt",
                "operation=adoptOrAcquire",
                (r, isCured) -> r.from("jms:a?transacted=true")
                        .to(LOCK + "?operation=" + (isCured ? "adoptOrAcquire" : "adopt")));
        add("wait-in-transaction", "Lock first, and then call a direct: route", (r, isCured) -> {
            r.bindToRegistry("transactions", new DataSourceTransactionManager(new DriverManagerDataSource()));
            r.from(FOLDER).to(isCured ? LOCK : "log:a").to("direct:store");
            r.from("direct:store").transacted().to(isCured ? "log:a" : LOCK);
        });
    }

    private void addKeys() {
        add(
                "key-not-eager",
                "Remove that option",
                (r, isCured) -> r.from("direct:a")
                        .idempotentConsumer(r.body())
                        .idempotentRepository("once")
                        .eager(isCured)
                        .log("once"));
        add("key-before-commit", "a component with a connection factory of its own", (r, isCured) -> {
            r.getContext().addComponent("other", new JmsBroker().component());
            r.from("jms:a?transacted=true")
                    .idempotentConsumer(r.body())
                    .idempotentRepository("once")
                    .to(isCured ? "other:b" : "jms:b");
        });
        add(
                "remote-move-behind-queue",
                "waitForTaskToComplete=Always",
                (r, isCured) -> r.from("ftp://{{server}}/a?move=done&inProgressRepository=#once&maxMessagesPerPoll=5")
                        .to("seda:a" + (isCured ? "?waitForTaskToComplete=Always" : "")));
    }

    private void addCalls() {
        add("open-groups", "Set forceCompletionOnStop", (r, isCured) -> aggregate(led(r, "a", FOLDER), isCured));
        add("called-open-groups", "Move the aggregator into that caller", (r, isCured) -> {
            RouteDefinition caller = led(r, "a", FOLDER).to("direct:b");
            RouteDefinition called = r.from("direct:b").log("called");
            aggregate(isCured ? caller : called, isCured);
        });
        add("called-route-stops-first", "Give the policy only to the caller", (r, isCured) -> {
            underPolicy(r, "a", "timer:a").to("direct:b");
            (isCured ? r.from("direct:b") : underPolicy(r, "b", "direct:b")).log("called");
        });
        add("queue-outlasts-leader", WAITS, (r, isCured) -> {
            led(r, "a", FOLDER).to("seda:b" + (isCured ? "?" + WAITS : ""));
            r.from("seda:b").log("queued");
        });
        add("queue-stops-first", "Remove both policies, put master: on this route, and set " + WAITS, (r, isCured) -> {
            (isCured ? led(r, "a", FOLDER) : underPolicy(r, "a", FOLDER)).to("seda:b" + (isCured ? "?" + WAITS : ""));
            (isCured ? r.from("seda:b") : underPolicy(r, "b", "seda:b")).log("queued");
        });
        add(
                "parallel-completion",
                "Remove its parallelProcessing",
                (r, isCured) -> led(r, "a", FOLDER)
                        .onCompletion()
                        .parallelProcessing(!isCured)
                        .log("done"));
    }

    private static void aggregate(RouteDefinition route, boolean forcesCompletion) {
        AggregateDefinition batch =
                route.aggregate(AggregationStrategies.groupedBody()).constant(1).completionSize(9);
        (forcesCompletion ? batch.forceCompletionOnStop() : batch).log("batch");
    }

    private void addSharedGroups() {
        add("followers-send-groups", "idempotentConsumer(simple(\"${exchangeId}\"), once)", (r, isCured) -> {
            AggregateDefinition batch = stored(r, "orders").completionSize(9);
            (isCured ? batch.idempotentConsumer(r.simple("${exchangeId}")).idempotentRepository("once") : batch)
                    .to("log:batch");
        });
        add(
                "followers-send-groups",
                "The finding stays, so acknowledge it",
                (r, isCured) -> stored(r, isCured ? "orders_a" : "orders")
                        .completionInterval(1000)
                        .forceCompletionOnStop()
                        .to("log:batch"));
    }

    private static AggregateDefinition stored(RouteBuilder r, String table) {
        return led(r, "a", FOLDER)
                .aggregate(r.constant(1), StoredGroups::join)
                .aggregationRepository(new StoredGroups(StoredGroups.emptyDatabase(), table, "a", new Journal()));
    }

    private void addKamelets() {
        String inside = "master: into the from of the Kamelet";
        add("kamelet-behind-master", inside, (r, isCured) -> {
            addSource(r, isCured);
            (isCured ? r.from("kamelet:feed") : led(r, "a", "kamelet:feed")).log("works");
        });
        add("kamelet-runs-on-followers", inside, (r, isCured) -> {
            addSource(r, isCured);
            (isCured ? r.from("kamelet:feed") : underPolicy(r, "a", "kamelet:feed")).log("works");
        });
        add("stops-before-kamelet", "Remove the policy", (r, isCured) -> {
            addSource(r, true);
            (isCured ? r.from("kamelet:feed") : underPolicy(r, "a", "kamelet:feed")).log("works");
        });
        add("kamelet-stops-first", "use master: in place of a ClusteredRoutePolicyFactory", (r, isCured) -> {
            if (!isCured) {
                r.getContext().addRoutePolicyFactory(ClusteredRoutePolicyFactory.forNamespace("orders"));
            }
            r.routeTemplate("book").from("kamelet:source").log("booked");
            (isCured ? led(r, "a", "timer:a") : r.from("timer:a")).to("kamelet:book");
        });
    }

    private static void addSource(RouteBuilder r, boolean isClustered) {
        r.routeTemplate("feed")
                .from((isClustered ? "master:orders:" : "") + "timer:a")
                .to("kamelet:sink");
    }

    private void addForeignService() {
        add("unchecked", "Add that service", (r, isCured) -> {
            CamelContext camel = r.getContext();
            if (!isCured) {
                FileLockClusterService foreign = new FileLockClusterService();
                foreign.setRoot(camel.resolvePropertyPlaceholders("{{folder}}"));
                camel.removeService(camel.hasService(RedlockClusterService.class));
                camel.addService(foreign);
            }
            led(r, "a", "timer:a");
        });
    }

    private void addSchedules() {
        add(
                "quartz-old-ticks",
                "Remove the policy",
                (r, isCured) -> (isCured ? r.from(CRON).to(TICK) : underPolicy(r, "a", CRON)).log("works"));
        add(
                "quartz-old-ticks",
                "Remove deleteJob=false",
                (r, isCured) -> led(r, "a", CRON + (isCured ? "" : "&deleteJob=false")));
        add("quartz-clustered-store", "operation=oncePerTick", (r, isCured) -> {
            r.getContext()
                    .getComponent("quartz", QuartzComponent.class)
                    .setProperties(new HashMap<>(Map.of(
                            "org.quartz.threadPool.threadCount",
                            "1",
                            "org.quartz.jobStore.class",
                            ClusteredStore.class.getName())));
            (isCured ? r.from(CRON).to(TICK) : led(r, "a", CRON)).log("works");
        });
        add("job-label-is-namespace", "another label", (r, isCured) -> {
            led(r, "a", "timer:a");
            r.from("direct:b")
                    .to("redlock:" + (isCured ? "imports" : "orders")
                            + "?operation=oncePerTick&period=24h&lockName=${body}");
        });
    }

    /** Spares this table a database. {@code ClusteredQuartzIT} has a real store. */
    public static final class ClusteredStore extends RAMJobStore {
        @Override
        public boolean isClustered() {
            return true;
        }
    }
}
