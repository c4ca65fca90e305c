// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.CapturedLog;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.util.List;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The repository refuses a route that cannot work, and warns of a risky one. */
@Isolated("reads the log")
@Tag("thorough")
final class RepositoryRulesIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    @RegisterExtension
    static final ServedFolders FOLDERS = new ServedFolders();

    private OnceMember member;

    @BeforeEach
    void createMember(RedisNodes nodes) {
        member = new OnceMember(nodes.addresses());
    }

    @AfterEach
    void closeMember() {
        member.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            file | idempotent=true&idempotentEager=false&idempotentRepository=#once      | idempotentEager=false
            file | noop=true&readLock=idempotent&idempotentRepository=#once              | Set idempotent=false
            file | idempotent=false&idempotentRepository=#once                           | Set readLock=idempotent
            file | inProgressRepository=#once                                            | Use readLock=idempotent
            sftp | readLock=idempotent&idempotentRepository=#once                        | ignores readLock=idempotent
            ftp  | readLock=idempotent-changed&idempotentRepository=#once                | ignores readLock=idempotent-changed
            sftp | idempotent=true&idempotentRepository=#once&inProgressRepository=#once | Set only one
            """)
    void refusesAFolderThatCannotWork(String scheme, String options, String reason) {
        assertThatThrownBy(() -> member.start(folder(FOLDERS.servers().uri(scheme, "in", options))))
                .hasStackTraceContaining("Route 'files' cannot use RedlockIdempotentRepository 'orders'")
                .hasStackTraceContaining(reason);
    }

    @Test
    void refusesARouteThatIsAddedLaterBehindMaster() throws Exception {
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(REDIS.nodes().addresses());
        service.setKeyPrefix("redlock:");
        member.context.addService(service);
        member.start(r -> IdempotentConsumerIT.once(r).stop());
        String uri = "master:files:" + FOLDERS.servers().uri("file", "in", "inProgressRepository=#once");

        assertThatThrownBy(() -> member.context.addRoutes(TestRoutes.of(folder(uri))))
                .hasStackTraceContaining("Route 'files' cannot use");
        assertThat(member.send("7").getException()).isNull();
        assertThat(member.once.contains("7")).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            file | readLock=idempotent&idempotentRepository=#once                                    | Set idempotentKey
            file | readLock=idempotent&idempotentRepository=#once&idempotentKey=${file:name}&preMove=x | preMove
            file | readLock=idempotent&idempotentRepository=#once&noop=true&idempotent=false&maxMessagesPerPoll=5&extendedAttributes=*&idempotentKey=${file:name} | Remove maxMessagesPerPoll
            file | readLock=changed&idempotent=true&idempotentRepository=#once&maxMessagesPerPoll=5&idempotentKey=${file:size} | while it grows
            sftp | inProgressRepository=#once&noop=true&maxMessagesPerPoll=5                         | noop=true
            """)
    void warnsOfAFolderThatMaySkipOrRepeatFiles(String scheme, String options, String reason) throws Exception {
        assertThat(warningsOf(folder(FOLDERS.servers().uri(scheme, "in", options))))
                .singleElement()
                .asString()
                .contains("Route 'files'", reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sftp | inProgressRepository=#once&move=.done                     | direct:whole                           | 1
            ftp  | inProgressRepository=#once&delete=true                    | seda:work                              | 1
            sftp | inProgressRepository=#once&move=.done                     | seda:work?waitForTaskToComplete=Always | 0
            sftp | inProgressRepository=#once&move=.done                     | direct:parts                           | 0
            sftp | inProgressRepository=#once&move=.done                     | direct:aggregate                       | 0
            sftp | idempotentRepository=#once&noop=true                      | seda:work                              | 0
            file | idempotentRepository=#once&readLock=idempotent&move=.done | seda:work                              | 0
            """)
    void warnsOfARemoteFileThatEndsBehindSeda(String scheme, String options, String target, int warnings)
            throws Exception {
        String uri = FOLDERS.servers().uri(scheme, "in", options);

        assertThat(warningsOf(r -> {
                    r.from(uri).to(target);
                    r.from("direct:whole").to("seda:work");
                    r.from("direct:parts").split(r.body()).to("seda:work");
                    r.from("direct:aggregate")
                            .aggregate(r.body(), AggregationStrategies.useLatest())
                            .completionSize(2)
                            .to("seda:work");
                }))
                .filteredOn(line -> line.contains("Set waitForTaskToComplete=Always"))
                .hasSize(warnings);
    }

    @ParameterizedTest
    @CsvSource({"jms:accepted,1", "other:accepted,0"})
    void warnsOfASendInTheTransactionOfTheConsumer(String target, int warnings) throws Exception {
        member.context.addComponent("jms", BROKER.transacted());
        member.context.addComponent("other", BROKER.component());

        assertThat(warningsOf(r -> {
                    r.from("jms:orders")
                            .idempotentConsumer(r.body(), member.once)
                            .to("direct:forward");
                    r.from("direct:forward").to(target);
                }))
                .hasSize(warnings)
                .allMatch(line -> line.contains("SYNCHRONIZATION_ALWAYS"));
    }

    @Test
    void warnsOfALazyConsumer() throws Exception {
        assertThat(warningsOf(r -> IdempotentConsumerIT.once(r).eager(false).stop()))
                .singleElement()
                .asString()
                .contains("eager=false");
    }

    @ParameterizedTest
    @EnumSource
    void acceptsTheRecommendedOptionsInSilence(FolderSetup setup) throws Exception {
        member.once.setMaxHold(300_000);

        assertThat(warningsOf(folder(FOLDERS.servers().uri(setup.scheme, "in", setup.options))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        ",1,1,0,name is not set",
        "a:b,1,1,0,no colon",
        "a,0,1,0,retention",
        "a,60000,0,0,maxHold",
        "a,60000,1,-1,timeout"
    })
    void refusesAnInvalidOptionByName(String name, long retention, long maxHold, long timeout, String reason) {
        member.once.setName(name);
        member.once.setRetention(retention);
        member.once.setMaxHold(maxHold);
        member.once.setTimeout(timeout);

        assertThatThrownBy(() -> member.start(r -> IdempotentConsumerIT.once(r).stop()))
                .rootCause()
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }

    private List<String> warningsOf(LambdaRouteBuilder routes) throws Exception {
        try (CapturedLog log = new CapturedLog()) {
            member.start(routes);
            return log.lines().stream()
                    .filter(line -> line.contains("uses RedlockIdempotentRepository 'orders'"))
                    .toList();
        }
    }

    private static LambdaRouteBuilder folder(String uri) {
        return r -> r.from(uri).routeId("files").stop();
    }
}
