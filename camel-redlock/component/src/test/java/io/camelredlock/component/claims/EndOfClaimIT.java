// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.claims;

import static io.camelredlock.component.claims.Rivals.LOCK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockEndpoint;
import java.util.List;
import java.util.Map;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An outage does not free hung work, so operators must see its claim, and every other end must work. */
@Tag("slow")
final class EndOfClaimIT extends RivalsFixture {

    @Test
    void anOperatorSeesAndFreesIt() throws Exception {
        members.start(r -> r.from("direct:order").routeId("orders").to(LOCK).process(members.work()));
        members.begin(List.of("order"));
        members.compete("direct:enter", "order");
        members.restartRedis();
        members.outlastTakeoverWait();
        RedlockAdmin other = new RedlockAdmin(members.b.context, null, "test");

        Map<String, Object> holder = other.holder("order");

        assertThat(holder)
                .containsEntry("held", true)
                .containsEntry("claim", true)
                .containsEntry(
                        "member", members.a.component().redlock().options().memberId());
        assertThat(new RedlockAdmin(members.a.context, null, "test").overview().toString())
                .containsPattern("name=order, inDoubt=false, claim=true, grant=[^,]*" + holder.get("grant")
                        + "[^}]*route=orders");
        assertThat(members.journal("order").entries()).containsExactly("begins");
        other.free("order", (String) holder.get("grant"));
        members.awaitRivals();
        assertThat(members.journal("order").entries()).containsExactly("begins", "rival", "rival");
    }

    @Test
    void aStopLetsItExpire() throws Exception {
        members.start(r -> r.from("direct:order").to(LOCK).process(members.work()));
        members.begin(List.of("order"));
        members.send(members.b, "direct:enter", "order", "rival");
        members.restartRedis();
        members.outlastTakeoverWait();

        members.a.component().stop();

        await().until(() -> members.journal("order").has("rival"));
        assertThat(members.journal("order").entries()).containsExactly("begins", "rival");
    }

    @Test
    void aChosenMaxHoldEndsItAndTheDefaultOnlyWithoutWork() throws Exception {
        Rivals.Gate holderMayEnd = new Rivals.Gate();
        List<String> ending = List.of("chosen", "dropped", "manual", "timed-out");
        members.start(r -> {
            r.from("direct:chosen").to(LOCK + "&maxHold=12s").process(members.work());
            r.from("direct:working").to(withShortDefault(r)).process(members.work());
            r.from("direct:dropped")
                    .to(withShortDefault(r))
                    .process(members.note("begins"))
                    .to("seda:unread");
            r.from("direct:timed-out")
                    .to(LOCK)
                    .multicast()
                    .parallelProcessing()
                    .timeout(500)
                    .to("direct:hanging-parts")
                    .end()
                    .process(members.note("begins"))
                    .process(exchange -> holderMayEnd.pass());
            r.from("direct:hanging-parts").multicast().to("direct:hangs");
            r.from("direct:hangs").process(exchange -> members.workMayEnd.pass());
            r.from("direct:manual").to(LOCK + "&scope=manual").process(members.note("begins"));
        });
        members.begin(List.of("working"));
        members.begin(ending);
        members.send(members.b, "direct:enter", "working", "rival");
        ending.forEach(name -> members.send(members.b, "direct:enter", name, "rival"));

        members.restartRedis();
        holderMayEnd.open();

        ending.forEach(
                name -> await().alias(name).until(() -> members.journal(name).has("rival")));
        members.outlastTakeoverWait();
        assertThat(members.journal("working").entries()).containsExactly("begins");
        members.workMayEnd.open();
        await().until(() -> members.journal("working").has("rival"));
    }

    /** The default is five minutes, and the setter would count as a choice. */
    private static RedlockEndpoint withShortDefault(RouteBuilder r) throws ReflectiveOperationException {
        RedlockEndpoint endpoint = r.endpoint(LOCK + "&onLost=ignore", RedlockEndpoint.class);
        var maxHold = RedlockEndpoint.class.getDeclaredField("maxHold");
        maxHold.setAccessible(true);
        maxHold.set(endpoint, 8_000L);
        return endpoint;
    }
}
