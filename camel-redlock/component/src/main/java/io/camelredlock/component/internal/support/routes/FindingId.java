// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import java.util.Locale;

/**
 * The kinds of finding. Applications acknowledge them by name, so never rename one. Two reasons that one
 * route can have at once need two ids, or acknowledging one would hide the other. Each has a section in {@code
 * findings.md}, and a case in {@code FindingCases}.
 */
public enum FindingId {
    UNCHECKED,

    // Consumers and handlers that lose a good item whose exchange fails
    QUEUE_IN_MEMORY,
    HANDLER_BEHIND_QUEUE,
    EARLY_ACKNOWLEDGEMENT,
    KAFKA_SKIPS_RECORD,
    KAFKA_COMMITS_AT_STOP,
    KAFKA_LOSES_BATCH,
    PRE_MOVE,
    READ_LOCK_KEPT,
    SQL_BATCH_COMPLETE,
    MYBATIS_ON_CONSUME,
    MAIL_WITHOUT_PEEK,
    RABBITMQ_GIVES_UP,
    SERVICE_BUS_DEAD_LETTER,
    PULSAR_NON_PERSISTENT,
    MQTT_NO_REDELIVERY,
    POLL_PRE_MOVE,

    // Transacted JMS consumers
    ERROR_QUEUE_ROLLED_BACK,

    // Our factories of Kafka commits
    KAFKA_BATCH_UNCOMMITTED,

    // Locks
    WAIT_IN_TRANSACTION,
    PLAIN_ADOPT,
    JOB_LABEL_IS_NAMESPACE,
    SHARED_JOB_NAME,

    // The idempotent repository
    REPOSITORY_REFUSED,
    KEY_NOT_EAGER,
    KEY_BEFORE_COMMIT,
    KEY_GROWS,
    FILE_NAME_AS_KEY,
    PRE_MOVE_WITH_REPOSITORY,
    REMOTE_MOVE_BEHIND_QUEUE,
    FINISHED_FILES_FILL_POLL,
    IN_PROGRESS_WITH_NOOP,

    // Clustered routes
    KAMELET_BEHIND_MASTER,
    QUARTZ_CLUSTERED_STORE,
    QUARTZ_OLD_TICKS,
    OPEN_GROUPS,
    CALLED_ROUTE_STOPS_FIRST,
    CALLED_OPEN_GROUPS,
    FOLLOWERS_SEND_GROUPS,
    FILES_REMEMBERED_IN_MEMORY,
    UNSUSPENDABLE_CONSUMER,
    KAMELET_RUNS_ON_FOLLOWERS,
    KAMELET_STOPS_FIRST,
    STOPS_BEFORE_KAMELET,
    MQTT_QOS_2,
    MQTT_SESSION_ENDS,
    QUARTZ_FIRST_FIRING,
    KAFKA_REPEATS_POLL,
    KAFKA_FORGETS_POSITION,
    JMS_TOPIC_NOT_DURABLE,
    RABBITMQ_PREFETCHES,
    S3_KEEPS_OBJECTS_IN_PROGRESS,
    SPLIT_DROPS_PARTS,
    QUEUE_OUTLASTS_LEADER,
    QUEUE_STOPS_FIRST,
    PARALLEL_COMPLETION;

    /** Returns the id as users read and write it, such as {@code open-groups}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
