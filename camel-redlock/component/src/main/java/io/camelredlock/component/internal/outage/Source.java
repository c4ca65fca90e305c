// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outage;

import io.camelredlock.component.internal.routes.Endpoints;
import io.camelredlock.component.internal.routes.MasterRoute;
import io.camelredlock.component.internal.routes.NamespaceRoutes;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.camel.Endpoint;
import org.apache.camel.Route;
import org.apache.camel.StatefulService;
import org.jspecify.annotations.Nullable;

/**
 * What a consumer of queues, topics, files, tables or mailboxes does with the item of a failed exchange. An option that
 * cannot be read counts as not set.
 */
record Source(Endpoint endpoint) {

    private static final String[] IN_MEMORY = {"seda", "disruptor"};

    /** These deliver a failed item again, unless {@link #loss} objects. */
    private static final String[] REDELIVERING = {
        "jms", "sjms", "kafka", "file", "sql", "jpa", "mail", "aws2.sqs", "aws2.s3", "minio"
    };

    /** The options of these are not read, so nothing relies on a second delivery. */
    private static final String[] OTHERS = {"springrabbit", "azure.servicebus", "google.pubsub", "pulsar", "mybatis"};

    /** With these options, Camel commits only the Kafka records that have succeeded. */
    private static final String OWN_COMMITS = "autoCommitEnable=false&allowManualCommit=true&kafkaManualCommitFactory="
            + "#class:org.apache.camel.component.kafka.consumer.DefaultKafkaManualCommitFactory";

    private static final String POLL_INTERVAL = "max.poll.interval.ms";
    private static final int KAFKAS_POLL_INTERVAL = 300_000;

    static Optional<Source> of(Route route) {
        return Optional.of(new Source(route.getEndpoint()))
                .filter(source -> source.isOf(REDELIVERING) || source.isOf(IN_MEMORY) || source.isOf(OTHERS));
    }

    boolean isInMemory() {
        return isOf(IN_MEMORY);
    }

    /** Whether a broker sends the next message, or the same one, as soon as an exchange has failed. */
    boolean isPushed() {
        return isOf("jms", "sjms");
    }

    /** Says how the consumer's options lose a failed item, and names the way round. */
    Optional<String> loss() {
        String badInput = ", and handle bad input with an onException for its own exception";
        if (isOf("jms", "sjms") && !acknowledgesLate()) {
            return Optional.of("its consumer acknowledges the message. Set transacted=true on the consumer");
        }
        if (isOf("kafka") && !is("breakOnFirstError", true)) {
            String commits = is("autoCommitEnable", false) ? "" : "&" + OWN_COMMITS;
            return Optional.of(
                    "its consumer skips the record. Set breakOnFirstError=true" + commits + " on the consumer");
        }
        if (isOf("file") && has("moveFailed")) {
            return Optional.of("its consumer parks the file. Remove moveFailed" + badInput);
        }
        if (isOf("file") && has("preMove")) {
            return Optional.of("its consumer does not find the file again. Remove preMove");
        }
        if (isOf("sql") && !is("transacted", true) && has("onConsumeFailed")) {
            return Optional.of("its consumer marks the row. Remove onConsumeFailed" + badInput);
        }
        return isOf("sql") && !is("transacted", true) && has("onConsumeBatchComplete") && !has("onConsume")
                ? Optional.of("its consumer still runs onConsumeBatchComplete. Mark each row with onConsume instead")
                : Optional.empty();
    }

    private boolean acknowledgesLate() {
        boolean byClient =
                is("acknowledgementModeName", "CLIENT_ACKNOWLEDGE") || is("acknowledgementMode", "CLIENT_ACKNOWLEDGE");
        return is("transacted", true) || has("transactionManager") || (byClient && !is("asyncConsumer", true));
    }

    /** Whether a failed item comes again, even if this consumer has closed meanwhile. */
    boolean redelivers() {
        boolean endsWithConsumer = isPushed()
                && Endpoints.sourceOf(endpoint).getEndpointBaseUri().matches("[^:]+:(//)?(topic|temp[\\w-]*):.*")
                && !has("durableSubscriptionName")
                && !is("subscriptionDurable", true);
        return isOf(REDELIVERING) && loss().isEmpty() && !endsWithConsumer;
    }

    /** Camel pauses a Kafka consumer to stop it. That one ignores breakOnFirstError, and commits past the failed record. */
    boolean redeliversWhileSuspended() {
        return redelivers() && (!isOf("kafka") || is("autoCommitEnable", false));
    }

    /** Says how a paused consumer loses a failed record, and names the way round. */
    Optional<String> lossWhilePaused() {
        return redelivers() && !redeliversWhileSuspended()
                ? Optional.of("its consumer commits past the record while Camel stops the route. Set " + OWN_COMMITS
                        + " on the consumer")
                : Optional.empty();
    }

    /**
     * Whether a pause would make the route of a former leader skip a record that fails now. A ClusteredRoutePolicy may
     * pause the consumer at any moment after the term. camel-master stops it instead, but a drain may have paused it.
     */
    boolean skipsAfterTerm(Route route) {
        if (lossWhilePaused().isEmpty()) {
            return false;
        }
        return Endpoints.isMaster(route)
                ? mayBePaused(MasterRoute.delegateOf(route))
                : NamespaceRoutes.stopsWithLeadership(route) || mayBePaused(route.getConsumer());
    }

    private static boolean mayBePaused(@Nullable Object consumer) {
        return consumer instanceof StatefulService known
                ? known.isSuspending() || known.isSuspended()
                : consumer != null;
    }

    Limit limit() {
        if (isOf("kafka")) {
            Object added = option("additionalProperties") instanceof Map<?, ?> more ? more.get(POLL_INTERVAL) : null;
            Object given = added != null ? added : option("maxPollIntervalMs");
            Integer millis = endpoint.getCamelContext().getTypeConverter().tryConvertTo(Integer.class, given);
            return Limit.within(
                    Duration.ofMillis(Objects.requireNonNullElse(millis, KAFKAS_POLL_INTERVAL)),
                    "Kafka's " + POLL_INTERVAL);
        }
        return option("transactionTimeout") instanceof Integer seconds && seconds > 0
                ? Limit.ofTransaction(Duration.ofSeconds(seconds))
                : TransactionLimits.of(option("transactionManager"), endpoint.getCamelContext());
    }

    private boolean isOf(String... kinds) {
        return Endpoints.isOf(endpoint, kinds);
    }

    private boolean is(String name, Object value) {
        return value.toString().equals(String.valueOf(option(name)));
    }

    private boolean has(String name) {
        return option(name) != null;
    }

    private @Nullable Object option(String name) {
        return Endpoints.option(endpoint, name);
    }
}
