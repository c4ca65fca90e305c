// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import static io.camelredlock.jedis.fixture.Conversation.acquire;
import static io.camelredlock.jedis.fixture.Conversation.extend;
import static io.camelredlock.jedis.fixture.Conversation.inspect;
import static io.camelredlock.jedis.fixture.Conversation.release;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.CapturedLog;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.fixture.SingleNodeFixture;
import io.camelredlock.testkit.RedisNodesExtension;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ACL permissions that the engine needs, and the messages for missing ones. */
@Tag("slow")
class PermissionsIT extends SingleNodeFixture {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private static final String PASSWORD = "open-sesame";

    @AfterEach
    void disconnect() {
        redis.command("ACL", "DELUSER", "worker");
    }

    @Test
    void theDocumentedPermissionsAreEnough() {
        Conversation conversation = asUser(documented());
        conversation.node().watch(Resource.lock("job"));
        conversation.awaitEvent("watching job", 1);

        assertThat(conversation.ask(acquire("job", MINE)).outcome()).isEqualTo(Outcome.GRANTED);
        assertThat(conversation.ask(extend("job", MINE, 0)).outcome()).isEqualTo(Outcome.OK);
        assertThat(conversation.ask(inspect("job")).outcome()).isEqualTo(Outcome.HELD);
        assertThat(conversation.ask(release("job", MINE)).outcome()).isEqualTo(Outcome.OK);
        conversation.awaitEvent("released job", 1);
        conversation.awaitOk();
    }

    @Test
    void classicTakeoverNeedsNoInfo() {
        Conversation conversation = asUser(
                "~* &* +@all -info -client -script",
                Engines.classic(Duration.ofSeconds(10)).build());

        assertThat(conversation.ask(acquire("job", MINE)).outcome()).isEqualTo(Outcome.GRANTED);
        assertThat(conversation.ask(release("job", MINE)).outcome()).isEqualTo(Outcome.OK);
    }

    @Test
    void aMissingPermissionIsNamed() {
        Answer answer = asUser("~* &* +@all -@scripting").ask(acquire("job", MINE));

        assertThat(answer.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(answer.reason()).contains("no permission").contains("evalsha");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-@sortedset", "-zadd", "-zrem", "-zrange"})
    void aUserWithoutTheCommandsOfTheRollCallIsToldOfThemAndOfGuarded(String lack) {
        redis.command("ACL", "SETUSER", "worker", "on", ">" + PASSWORD, "~*", "&*", "+@all", lack);
        JedisOptions login = Engines.at(redis.address())
                .username("worker")
                .password(PASSWORD)
                .build();
        try (Redlock member = JedisRedlock.connect(login, RedlockOptions.defaults())) {
            assertThatThrownBy(() -> member.tryAcquire("job"))
                    .isInstanceOf(QuorumUnreachableException.class)
                    .hasMessageContainingAll("zadd, zrem, zrange", "takeover=guarded");
        }
        try (Redlock guarded = JedisRedlock.connect(
                login, RedlockOptions.builder().takeover(Takeover.GUARDED).build())) {
            assertThat(Engines.hold(guarded, "job").isValid()).isTrue();
        }
    }

    @Test
    void aForeignKeySpaceIsNamed() {
        Answer answer = asUser("~other:* &* +@all").ask(acquire("job", MINE));

        assertThat(answer.reason()).contains("no permission").contains("keyPrefix");
    }

    /** Each user lacks one permission. The test runs the ACL command from the error message unchanged. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "~other:* &* +@all",
                "~redlock:* &* +@all",
                "~* &* +@all -@scripting",
                "~* &* +@all -set",
                "~* &* -@all +evalsha +eval +info"
            })
    void theLineThatARefusalNamesIsEnough(String rules) {
        Conversation conversation = asUser(rules);
        Answer refused = conversation.ask(acquire("job", MINE));
        assertThat(refused.reason()).startsWith("no permission: ").doesNotContain(PASSWORD);

        String line = refused.reason().replaceFirst(".*allow it by (ACL SETUSER worker [^;]*).*", "$1");
        redis.command("ACL", line.substring("ACL ".length()).split(" "));

        assertThat(conversation.ask(acquire("job", MINE)).outcome()).isEqualTo(Outcome.GRANTED);
        assertThat(conversation.ask(release("job", MINE)).outcome()).isEqualTo(Outcome.OK);
        conversation.awaitOk();
    }

    @Test
    void aMissingChannelIsReportedWithItsAclLine() {
        try (CapturedLog log = new CapturedLog()) {
            Conversation conversation = asUser("~* +@all resetchannels");
            conversation.node().watch(Resource.lock("job"));

            Engines.await()
                    .until(() -> log.lines().stream()
                            .anyMatch(line -> line.contains("WARN") && line.endsWith("ACL SETUSER worker &redlock*")));
            redis.command("ACL", "SETUSER", "worker", "&redlock*");

            conversation.awaitEvent("watching job", 1);
        }
    }

    @Test
    void releasingNeedsNoPublishPermission() {
        Conversation conversation = asUser("~* +@all resetchannels");
        conversation.ask(acquire("job", MINE));

        assertThat(conversation.ask(release("job", MINE)).outcome()).isEqualTo(Outcome.OK);
    }

    @Test
    void theDocumentedPermissionsCoverTheDataCheck() {
        Conversation conversation = asUser(
                documented(),
                RedlockOptions.builder().takeover(Takeover.GUARDED).build());
        conversation.awaitOk();

        Evidence shown = conversation.askInFull(acquire("job", MINE)).evidence();

        assertThat(shown.neverClean()).isEmpty();
        assertThat(shown.incarnation().marker()).contains(shown.incarnation().runId());
        Engines.await().until(() -> redis.keys("redlock-node:clients").size() == 1);
    }

    /** The ACL rules of the manual, which error messages repeat. */
    private static String documented() {
        String line;
        try (Stream<String> manual = Files.lines(Path.of("../../src-docs/redis/connect.md"))) {
            line = manual.filter(each -> each.startsWith("ACL SETUSER"))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        assertThat(line).endsWith(" -@all " + MissingPermission.COMMANDS);
        return line.substring(line.indexOf("resetkeys"));
    }

    private Conversation asUser(String rules) {
        return asUser(rules, RedlockOptions.defaults());
    }

    private Conversation asUser(String rules, RedlockOptions engine) {
        redis.command("ACL", ("SETUSER worker reset on >" + PASSWORD + " " + rules).split(" "));
        return converse(
                Engines.options()
                        .nodes(redis.address())
                        .username("worker")
                        .password(PASSWORD)
                        .clientName("worker"),
                engine);
    }
}
