// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.operate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.Internals;
import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.services.Membership;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator reaches a named member through another. */
@Tag("slow")
final class RelayIT extends OperatedMembers {

    @ParameterizedTest(name = "{0} nodes")
    @ValueSource(ints = {1, 3})
    void movesARouteThroughAFollower(int count) throws Exception {
        useNodes(count);
        TestMember a = up(restricted(importer("a")));
        awaitEntry("a");
        TestMember b = up(restricted(importer("b")));
        TestMember c = up(restricted(importer("c")));
        RedlockAdmin operator = admin(b);
        assertThatIllegalStateException().isThrownBy(() -> operator.resign("orders"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> operator.relay("nobody", "resign", "orders"))
                .withMessageContainingAll("member", a.id());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> operator.relay(a.id(), "resign", "order"))
                .withMessageContainingAll(a.id(), "no namespace");

        operator.relay(b.id(), "disable", "orders");
        assertThat(operator.relay(a.id(), "disable", "orders")).contains(a.id(), "does not compete");
        awaitEntry("c");
        assertThatIllegalStateException()
                .isThrownBy(() -> operator.relay(a.id(), "resign", "orders"))
                .withMessageContaining("does not lead");
        operator.relay(a.id(), "enable", "orders");
        assertThat(role(a)).isEqualTo("follower");
        operator.relay(c.id(), "resign", "orders");

        soon().until(() -> Internals.mbeanOf(c.peek("orders")).getLastLoss().contains("resigned"));
        assertThat(journal.has("b")).isFalse();
        soon().until(() -> redis.get(0).keys("*relay*").isEmpty());
    }

    @Test
    void actsOnceOnARequestThatReturnsAndIgnoresForeignEntries() throws Exception {
        TestMember a = up(importer("a"));
        Membership cluster = a.service.redlock().membership();
        List.of("%zz", "ask 1", "answer").forEach(text -> cluster.group("relay").joinAs(text));
        Membership request = cluster.group("relay");
        request.watch(() -> {});
        Callable<Boolean> isAnswered =
                () -> request.members().stream().anyMatch(entry -> entry.startsWith("answer 7 done"));
        String text = "ask 7 " + a.id() + " disable orders somebody a-later-field";
        request.joinAs(text);
        soon().until(isAnswered);
        assertThat(a.peek("orders").isDisabled()).isTrue();
        request.leave();
        soon().until(() -> !isAnswered.call());
        admin(a).enable("orders");

        request.joinAs(text);

        soon().until(isAnswered);
        assertThat(a.peek("orders").isDisabled()).isFalse();
    }

    @Test
    @Tag("lengthy")
    void aSilentMemberLeavesTheOutcomeUnknown() throws Exception {
        TestMember a = up(member("a").withShortTtl());
        TestMember silent = importer("silent").withShortTtl();
        silent.service.setClusterActions(false);
        up(silent);

        assertThatThrownBy(() -> admin(a).relay(silent.id(), "disable", "orders"))
                .isInstanceOf(RedlockException.class)
                .hasMessageContainingAll(silent.id(), "check who leads");
        assertThat(silent.peek("orders").isDisabled()).isFalse();
    }
}
