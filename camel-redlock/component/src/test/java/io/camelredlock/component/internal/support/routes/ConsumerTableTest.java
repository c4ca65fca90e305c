// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockIdempotentRepository;
import jakarta.persistence.NamedQuery;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Endpoint;
import org.apache.camel.catalog.CamelCatalog;
import org.apache.camel.catalog.DefaultCamelCatalog;
import org.apache.camel.component.jpa.PreConsumed;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.tooling.model.ComponentModel;
import org.apache.camel.util.StringHelper;
import org.apache.camel.util.URISupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.transaction.jta.JtaTransactionManager;

/** Takes the package of each component, and the names and defaults of its options, from Camel's catalog. */
@Tag("camel-contract")
class ConsumerTableTest {

    private static final CamelCatalog CATALOG = new DefaultCamelCatalog(true);

    /** The URI, its traits, the seconds until a second delivery, and a part of the warning. */
    private static final String CASES = """
            seda:a | CAN_WAIT IN_MEMORY ||
            disruptor:a | CAN_WAIT IN_MEMORY ||
            jms:a | CAN_WAIT ONE_MESSAGE_PER_TRANSACTION || transacted=true
            jms:a?transacted=true | CAN_WAIT REDELIVERS ONE_MESSAGE_PER_TRANSACTION SHARES_SESSION ||
            jms:topic:a?transacted=true | CAN_WAIT ONE_MESSAGE_PER_TRANSACTION SHARES_SESSION ||
            jms:a?transactionManager=database | CAN_WAIT OPENS_DATABASE ONE_MESSAGE_PER_TRANSACTION || transacted=true
            sjms:a | CAN_WAIT || transacted=true
            sjms:a?transacted=true | CAN_WAIT REDELIVERS ||
            sjms:topic:a?transacted=true&durableSubscriptionName=b | CAN_WAIT REDELIVERS ||
            sjms:a?acknowledgementMode=CLIENT_ACKNOWLEDGE&asyncConsumer=true | CAN_WAIT || transacted=true
            kafka:a | CAN_WAIT || breakOnFirstError=true&autoCommitEnable=false
            kafka:a?breakOnFirstError=true&groupId=b | CAN_WAIT REDELIVERS | 300 |
            kafka:a?breakOnFirstError=true | CAN_WAIT | 300 |
            kafka:a?breakOnFirstError=true&autoOffsetReset=earliest | CAN_WAIT REDELIVERS | 300 |
            kafka:a?breakOnFirstError=true&groupId=b&seekTo=END | CAN_WAIT | 300 |
            kafka:a?breakOnFirstError=true&groupId=b&batching=true | CAN_WAIT || add a last step that commits
            kafka:a?groupId=b&batching=true&allowManualCommit=true | CAN_WAIT || skips the batch
            kafka:a?breakOnFirstError=true&groupId=b&batching=true&allowManualCommit=true | CAN_WAIT REDELIVERS | 300 |
            kafka:a?breakOnFirstError=true&batching=true&allowManualCommit=true&kafkaManualCommitFactory=b | CAN_WAIT || commits the failed batch
            kafka:a?breakOnFirstError=true&groupId=b&batching=true&autoCommitEnable=false | CAN_WAIT || commits the failed batch
            file:a | CAN_WAIT REDELIVERS ||
            file:a?readLock=idempotent-changed | CAN_WAIT REDELIVERS ||
            file:a?readLock=idempotent-changed&readLockRemoveOnRollback=false | CAN_WAIT || counts the file as done
            file:a?readLockRemoveOnRollback=false | CAN_WAIT REDELIVERS ||
            file:a?preMove=b | CAN_WAIT REDELIVERS PARKS_FILES ||
            file:a?moveFailed=b | CAN_WAIT REDELIVERS PARKS_FILES ||
            file:a?doneFileName=b | CAN_WAIT REDELIVERS PARKS_FILES ||
            file:a?processStrategy=b | CAN_WAIT REDELIVERS IN_DOUBT ||
            sql:a?query=select a from b&onConsumeFailed=b | CAN_WAIT REDELIVERS PARKS_ROWS ||
            sql:a?query=call a()&onConsumeFailed=b | CAN_WAIT REDELIVERS IN_DOUBT ||
            sql:a?query=delete from a returning b&onConsumeFailed=b | CAN_WAIT IN_DOUBT ||
            sql:a?query=select a from b&onConsume=b&onConsumeBatchComplete=c | CAN_WAIT REDELIVERS IN_DOUBT ||
            jpa:a?nativeQuery=select a from b | CAN_WAIT REDELIVERS ||
            jpa:a?nativeQuery=delete from a returning b | CAN_WAIT REDELIVERS IN_DOUBT ||
            jpa:a?preDeleteHandler=b | CAN_WAIT REDELIVERS IN_DOUBT ||
            sql:a?query=select a from b&onConsumeFailed=b&transacted=true | CAN_WAIT REDELIVERS ||
            jpa:a | CAN_WAIT REDELIVERS ||
            mybatis:a | CAN_WAIT ||
            mybatis:a?onConsume=b | CAN_WAIT || in the last step
            imap:a | CAN_WAIT REDELIVERS ||
            imap:a?delete=true | CAN_WAIT REDELIVERS HARMS_IF_LATE ||
            imaps:a?moveTo=b | CAN_WAIT REDELIVERS HARMS_IF_LATE ||
            pop3:a?delete=true | CAN_WAIT REDELIVERS ||
            imap:a?peek=false | CAN_WAIT || Remove peek
            imap:a?peek=false&unseen=false | CAN_WAIT REDELIVERS ||
            aws2-sqs:a | CAN_WAIT REDELIVERS RECEIVES_COPIES | 30 |
            aws2-sqs:a?defaultVisibilityTimeout=90 | CAN_WAIT REDELIVERS RECEIVES_COPIES | 90 |
            aws2-sqs:a?defaultVisibilityTimeout=90&visibilityTimeout=5 | CAN_WAIT REDELIVERS RECEIVES_COPIES | 5 |
            aws2-sqs:a?extendMessageVisibility=true | CAN_WAIT REDELIVERS RECEIVES_COPIES | 30 |
            aws2-sqs:a?extendMessageVisibility=true&visibilityTimeout=5 | CAN_WAIT REDELIVERS ||
            aws2-s3:a | CAN_WAIT REDELIVERS ||
            aws2-s3:a?fileName=b | CAN_WAIT REDELIVERS RECEIVES_COPIES ||
            minio:a | CAN_WAIT REDELIVERS RECEIVES_COPIES ||
            spring-rabbitmq:a | CAN_WAIT || Set retry
            spring-rabbitmq:a?retry=requeue | CAN_WAIT | 450 |
            spring-rabbitmq:a?retry=requeue&asyncConsumer=true | CAN_WAIT || acknowledges
            azure-servicebus:a?maxAutoLockRenewDuration=300000 | CAN_WAIT RECEIVES_COPIES | 300 |
            azure-servicebus:a?maxAutoLockRenewDuration=0 | CAN_WAIT RECEIVES_COPIES ||
            azure-servicebus:a?processorClient=b | CAN_WAIT RECEIVES_COPIES ||
            azure-servicebus:a?serviceBusReceiveMode=RECEIVE_AND_DELETE | CAN_WAIT || PEEK_LOCK
            azure-servicebus:a?enableDeadLettering=true | CAN_WAIT RECEIVES_COPIES || Remove enableDeadLettering
            google-pubsub:a:b | CAN_WAIT ||
            google-pubsub:a:b?synchronousPull=true | CAN_WAIT RECEIVES_COPIES ||
            google-pubsub:a:b?maxAckExtensionPeriod=600 | CAN_WAIT RECEIVES_COPIES | 600 |
            google-pubsub:a:b?maxAckExtensionPeriod=600&ackMode=NONE | CAN_WAIT RECEIVES_COPIES ||
            pulsar:persistent://a/b/c | CAN_WAIT RECEIVES_COPIES | 10 |
            pulsar:persistent://a/b/c?maxRedeliverCount=3 | CAN_WAIT RECEIVES_COPIES ||
            pulsar:persistent://a/b/c?ackTimeoutMillis=0 | CAN_WAIT ||
            pulsar:non-persistent://a/b/c | CAN_WAIT RECEIVES_COPIES || persistent topic
            paho:a | CAN_WAIT || Forward it
            paho:a?manualAcksEnabled=true&cleanSession=false | CAN_WAIT AWAITS_NEW_CONNECTION ||
            paho-mqtt5:a?manualAcksEnabled=true | CAN_WAIT || Forward it
            paho-mqtt5:a?manualAcksEnabled=true&cleanStart=false | CAN_WAIT AWAITS_NEW_CONNECTION ||
            quartz:a | '' ||
            timer:a | '' ||
            timer:a?repeatCount=1 | IN_DOUBT ||
            timer:a?period=0 | IN_DOUBT ||
            scheduler:a | '' ||
            scheduler:a?repeatCount=3 | IN_DOUBT ||
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = CASES)
    void aRowReadsTheOptionsOfItsConsumer(String uri, String traits, @Nullable Long seconds, @Nullable String warning)
            throws Exception {
        ConsumerProfile profile = profileOf(uri);

        assertThat(profile.traits().stream().map(Enum::name).collect(Collectors.joining(" ")))
                .isEqualTo(traits);
        assertThat(profile.deadline()
                        .map(deadline -> deadline.time().toSeconds())
                        .orElse(null))
                .isEqualTo(seconds);
        assertThat(profile.losses().stream().map(Risk::toString).findFirst().orElse("no loss"))
                .contains(Objects.requireNonNullElse(warning, "no loss"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            file:a?moveFailed=b | CERTAIN
            file:a?fileName=b.csv&move=${date:now:yyyy} | CERTAIN
            file:a?filterFile=${file:size} > 0 | CERTAIN
            file:a?fileName=b-${date:now:yyyyMMdd}.csv | POSSIBLE
            file:a?fileName=$simple{bean:names} | POSSIBLE
            file:a?filterFile=${file:name} contains ${date:now:yyyyMMdd} | POSSIBLE
            file:a?filterFile=#recent | POSSIBLE
            file:a?filterDirectory=${file:name} == ${date:now:yyyyMMdd} | POSSIBLE
            file:a?filter=#recent | POSSIBLE
            file:a?repeatCount=1 | POSSIBLE
            sql:a?query=select a from b&repeatCount=1 | POSSIBLE
            sql:a?query=select a from b&prepareStatementStrategy=#c | POSSIBLE
            jpa:a?query=select a from B a where a.done = false | CERTAIN
            jpa:a?query=select a from B a where a.day = current_date | POSSIBLE
            jpa:a?query=select a from B a where a.day = local date | POSSIBLE
            jpa:a?query=select a from B a where a.id > :last | POSSIBLE
            jpa:a?repeatCount=1 | POSSIBLE
            imap:a?searchTerm=#recent | POSSIBLE
            imap:a?postProcessAction=#b | POSSIBLE
            imap:a?repeatCount=1 | POSSIBLE
            aws2-s3:a?repeatCount=1 | POSSIBLE
            aws2-sqs:a?repeatCount=1 | POSSIBLE
            minio:a?repeatCount=1 | POSSIBLE
            sql:a?query=select a from b&onConsumeFailed=b | CERTAIN
            sql:a?query=call a() | POSSIBLE
            sjms:a?transacted=true&transferException=true | POSSIBLE
            jms:a?transacted=true | CERTAIN
            kafka:a?breakOnFirstError=true&groupId=b&autoCommitEnable=false | CERTAIN
            kafka:a?breakOnFirstError=true&groupId=b | POSSIBLE
            spring-rabbitmq:a?retry=requeue | POSSIBLE
            google-pubsub:a:b | POSSIBLE
            seda:a | NEVER
            jms:a | NEVER
            kafka:a | NEVER
            paho-mqtt5:a?manualAcksEnabled=true&cleanStart=false | NEVER
            spring-rabbitmq:a | NEVER
            quartz:a | NO_ITEM
            """)
    void eachSourceHasOneClass(String uri, Redelivery expected) throws Exception {
        assertThat(profileOf(uri).redelivery()).isEqualTo(expected);
    }

    /** With a connection factory that lacks XA, the rollback would not return the message. */
    @Test
    void aJtaManagerAloneLeavesAMessageInDoubt() {
        Map<String, Object> given = Map.of("transactionManager", new JtaTransactionManager());
        ConsumerRow row = new ConsumerRow("jms:a", given::get);
        Objects.requireNonNull(ConsumerTable.ROWS.get("jms")).accept(row);

        assertThat(row.profile().redelivery()).isEqualTo(Redelivery.POSSIBLE);
    }

    private static ConsumerProfile profileOf(String uri) throws Exception {
        Map<String, Object> given = URISupport.parseQuery(StringHelper.after(uri, "?", ""));
        ConsumerRow row = new ConsumerRow(uri, name -> given.getOrDefault(name, defaultOf(uri, name)));
        Objects.requireNonNull(ConsumerTable.ROWS.get(kindOf(uri))).accept(row);
        return row.profile();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            SELECT * FROM work WHERE state IN ('new', 'update') ORDER BY id FOR UPDATE SKIP LOCKED | true
            with open as (select id::text, last_update from work) select count(*) from open; | true
            select * from work /* update later */ where lower(state) = 'a:b?' | true
            UPDATE work SET state = 'claimed' RETURNING * | false
            with taken as (delete from work returning *) select * from taken | false
            select * from claim_rows(10) | false
            select claim(id) from work | false
            exec claim_rows | false
            select * from work where id > :#${bean:cursor} | false
            select * from work where created > current_timestamp - 1 | false
            classpath:missing.sql | false
            """)
    void onlyAPlainSelectIsSureToFindItsRowAgain(String query, boolean isPlain) {
        assertThat(SqlStatements.isPlainSelect(query)).isEqualTo(isPlain);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            state='new' | state = 'new' | true
            tries = tries + 1, state = 'again' | w.state in ('new', 'again') | true
            owner = null | owner is null | true
            busy = false | not busy | true
            state = 'bad' where id = 1 and state = 'new' | state = 'new' | false
            """)
    void aStatementResetsARowIfItSetsWhatTheQueryAsksFor(String set, String where, boolean resets) {
        assertThat(SqlStatements.resets("update w set " + set, "select * from w where " + where))
                .isEqualTo(resets);
    }

    @Test
    void anEntityThatChangesItselfBeforeItsExchangeIsInDoubt() throws Exception {
        try (CamelContext context = new DefaultCamelContext()) {
            context.start();

            assertThat(Stream.of(Claimed.class, Object.class)
                            .map(entity -> ConsumerTable.profileOf(context.getEndpoint("jpa:" + entity.getName())))
                            .map(ConsumerProfile::redelivery))
                    .containsExactly(Redelivery.POSSIBLE, Redelivery.CERTAIN);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            file:a?fileName=b.csv&move=${date:now:yyyy} | false
            file:a?filterFile=${file:size} > 0 | false
            file:a?fileName=b-${date:now:yyyyMMdd}.csv | true
            file:a?filterFile=RAW(${file:size} > 0 && ${file:name} contains ${date:now:yyyyMMdd}) | true
            timer:a | false
            timer:a?repeatCount=1 | true
            quartz:a?trigger.repeatCount=-1 | false
            quartz:a?trigger.repeatCount=0 | true
            quartz:a?cron=0+0+2+*+*+? | false
            quartz:a?cron=0+0+2+1+1+?+2040 | true
            jpa:ENTITY?namedQuery=open | false
            jpa:ENTITY?namedQuery=today | true
            jpa:ENTITY?namedQuery=inXml | true
            """)
    void aRealEndpointShowsWhetherItMayLookElsewhere(String uri, boolean isInDoubt) throws Exception {
        try (CamelContext context = new DefaultCamelContext()) {
            Endpoint endpoint = context.getEndpoint(uri.replace("ENTITY", Queried.class.getName()));

            assertThat(ConsumerTable.profileOf(endpoint).has(ConsumerProfile.Trait.IN_DOUBT))
                    .isEqualTo(isInDoubt);
        }
    }

    @NamedQuery(name = "open", query = "select a from Queried a where a.done = false")
    @NamedQuery(name = "today", query = "select a from Queried a where a.day = current_date")
    interface Queried {}

    @ParameterizedTest
    @CsvSource({
        "file:a?move=${date:now:yyyy}, false",
        "file:a?fileName=${file:name.noext}.xml, false",
        "file:a?noop=true&fileName=${date:now:yyyy}, false",
        "file:a?fileName=${date:now:yyyy}, true",
        "file:a/${date:now:yyyy}, true",
        "sftp:a?filter=#b, true"
    })
    void aStepMayNotPollTheSameFileAgain(String uri, boolean isInDoubt) {
        assertThat(ConsumerTable.mayTakeForGood(uri)).isEqualTo(isInDoubt);
    }

    interface Claimed {
        @PreConsumed
        void claim();
    }

    @Test
    void ourRepositoryFreesAFileWhoseLeaseIsLostWhateverTheOptionsSay() {
        Map<String, Object> given = new HashMap<>(Map.of("readLock", "idempotent", "readLockRemoveOnRollback", false));
        given.put("idempotentRepository", new RedlockIdempotentRepository("files"));
        ConsumerRow row = new ConsumerRow("file:a", given::get);
        Objects.requireNonNull(ConsumerTable.ROWS.get("file")).accept(row);

        assertThat(row.profile().losses()).isEmpty();
    }

    @Test
    void onlyQueuesGiveUpMessages() throws Exception {
        try (CamelContext context = new DefaultCamelContext()) {
            context.start();
            Stream<String> uris = Stream.of("seda:a", "kafka:a", "kafka:a?breakOnFirstError=true", "file:a", "timer:a");

            assertThat(uris.filter(uri -> ConsumerTable.givesUpMessages(context.getEndpoint(uri))))
                    .containsExactly("seda:a", "kafka:a");
        }
        assertThat(ConsumerTable.QUEUES).isSubsetOf(ConsumerTable.ROWS.keySet());
    }

    @Test
    void eachRowHasACase() {
        Stream<String> tested = CASES.lines().map(ConsumerTableTest::kindOf);

        assertThat(tested).hasSameElementsAs(ConsumerTable.ROWS.keySet());
    }

    private static @Nullable Object defaultOf(String uri, String name) {
        if ((uri.startsWith("jms:") && name.equals("acknowledgementMode")) || name.equals("disconnect")) {
            return null; // The first is no option of a URI, and only remote folders have the second. SourceFindingsTest
            // pins both.
        }
        return componentOf(uri).getEndpointOptions().stream()
                .filter(option -> option.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError(uri + " has no option " + name))
                .getDefaultValue();
    }

    private static String kindOf(String uri) {
        return StringHelper.after(
                StringHelper.beforeLast(componentOf(uri).getJavaType(), "."), "org.apache.camel.component.");
    }

    private static ComponentModel componentOf(String uri) {
        return CATALOG.componentModel(StringHelper.before(uri, ":"));
    }
}
