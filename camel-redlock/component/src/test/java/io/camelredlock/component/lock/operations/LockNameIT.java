// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockEndpoint;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.OneLockContext;
import java.util.List;
import java.util.Map;
import org.apache.camel.Exchange;
import org.apache.camel.support.PluginHelper;
import org.apache.camel.support.ResourceHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The endpoint's option {@code lockName}. */
@Tag("camel-contract")
final class LockNameIT extends OneLockContext {

    private static final String STEP = "redlock:orders?lockName=order-${header.id}";

    @Test
    void anIdIsOnlyText() throws Exception {
        locks.context.getPropertiesComponent().addInitialProperty("colour", "green");
        startRoutes(r -> r.from("direct:to").to(STEP));

        for (String id : List.of("{{colour}}", "{{open", "${exchangeId}", "$simple{exchangeId}")) {
            assertThat(nameOf("direct:to", id)).isEqualTo("order-" + id);
        }
        assertThat(locks.send("direct:to", Map.of("id", "{{" + "y".repeat(8_000)))
                        .getException())
                .hasMessageContaining("8008 bytes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "${header.id}",
                "a+b c/${header.id}",
                "%41-100%-${header.id}",
                "#${header.id}",
                "ü=${header.id}|${header.none}.",
                "{{kind}}:${header.id}",
                "resource:${header.id}",
                "fixed"
            })
    void theNamesAreThoseOfToD(String expression) throws Exception {
        locks.context.getPropertiesComponent().addInitialProperty("kind", "order");
        startRoutes(r -> {
            r.from("direct:to").to("redlock:any?lockName=" + expression);
            r.from("direct:raw").to("redlock:any?lockName=RAW(" + expression + ")");
            r.from("direct:toD").toD("redlock:" + expression);
            r.from("direct:toSplit").to("redlock:any?separator=|&lockName=" + expression);
            r.from("direct:toDSplit").toD("redlock:" + expression + "?separator=|");
        });

        for (Object id : List.of(7, " padded  ", "7".getBytes(UTF_8), List.of(7, 8), "7|8")) {
            assertThat(nameOf("direct:toD", id))
                    .isEqualTo(nameOf("direct:to", id))
                    .isEqualTo(nameOf("direct:raw", id));
            assertThat(nameOf("direct:toSplit", id)).isEqualTo(nameOf("direct:toDSplit", id));
        }
    }

    @ParameterizedTest(name = "[{index}]")
    @ValueSource(strings = {"7   ", "7\r", "7\t\n", "7\0"})
    void allFormsDropTheWhiteSpaceAtTheEndOfAName(String id) throws Exception {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("order-${header.id}");
        startRoutes(r -> {
            r.from("direct:plain").to(STEP);
            r.from("direct:option").to(STEP + "&timeout=20s");
            r.from("direct:split").to(STEP + "|order-7&separator=|");
            r.from("direct:header")
                    .setHeader(RedlockConstants.OVERRIDE_RESOURCE, r.constant(List.of("order-" + id)))
                    .to("redlock:any");
            r.from("direct:policy").policy(policy).process(exchange -> {});
        });

        for (String form : List.of("plain", "option", "split", "header", "policy")) {
            assertThat(nameOf("direct:" + form, id)).as(form).isEqualTo("order-7");
        }
    }

    @Test
    void itBeatsAndRemovesTheOverrideHeader() throws Exception {
        startRoutes(r -> r.from("direct:to").to(STEP));

        Exchange done = locks.send("direct:to", Map.of("id", 7, RedlockConstants.OVERRIDE_RESOURCE, "other"));

        assertThat(done.getMessage().getHeaders())
                .containsEntry(RedlockConstants.RESOURCE, "order-7")
                .doesNotContainKey(RedlockConstants.OVERRIDE_RESOURCE);
    }

    @ParameterizedTest
    @ValueSource(strings = {STEP, "redlock:orders?lockName=RAW(order-${header.id})"})
    void aStepThatComputesItsUriIsRefused(String step) throws Exception {
        startRoutes(r -> {
            r.from("direct:toD").toD(step);
            r.from("direct:plain").toD().allowOptimisedComponents(false).uri(step);
            r.from("direct:slip").routingSlip(r.simple(step));
            r.from("direct:list").recipientList(r.simple(step));
            r.from("direct:enrich").enrich().simple(step);
        });

        for (String route : List.of("direct:toD", "direct:plain", "direct:slip", "direct:list", "direct:enrich")) {
            for (String id : List.of("7", "${exchangeId}")) {
                assertThat(locks.send(route, Map.of("id", id)).getException())
                        .as(route)
                        .hasStackTraceContaining("evaluated twice");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"order-${header.id}", "%41:ü=#${header.id}", "RAW(a+b c&${header.id})"})
    @Tag("before-camel-4.24") // camel-kamelet 4.18 calls a method that Camel 4.24 lacks
    void anUnsetOptionalPropertyLeavesTheNameAlone(String expression) throws Exception {
        String step = "lockName=" + expression;
        startRoutes(r -> {
            r.routeTemplate("locked")
                    .templateOptionalParameter("timeout")
                    .from("kamelet:source")
                    .to("redlock:template?" + step + "&timeout={{?timeout}}");
            r.from("direct:plain").to("redlock:plain?" + step);
            r.from("direct:unset").to("redlock:unset?timeout={{?unset}}&" + step);
            r.from("direct:kamelet").to("kamelet:locked");
        });

        assertThat(List.of(nameOf("direct:unset", 7), nameOf("direct:kamelet", 7)))
                .containsOnly(nameOf("direct:plain", 7));
    }

    @Test
    void anEncodedSpaceIsRefusedBecauseItMayBeAPlusSign() {
        assertThatThrownBy(() -> locks.context.getEndpoint("redlock:a?lockName=a+%24%7Bheader.id%7D"))
                .hasStackTraceContaining("write lockName=RAW(");
    }

    @Test
    void yamlMayGiveItAsAParameter() throws Exception {
        String yaml =
                "- from: {uri: 'direct:to', steps: [{to: {uri: 'redlock:orders', parameters: {lockName: 'a+${header.id}'}}}]}";
        PluginHelper.getRoutesLoader(locks.context).loadRoutes(ResourceHelper.fromString("route.yaml", yaml));
        startRoutes(r -> {});

        assertThat(nameOf("direct:to", 7)).isEqualTo("a+7");
    }

    @Test
    void eachNameIsAJobOfItsOwn() throws Exception {
        startRoutes(r -> r.from("direct:to")
                .to("redlock:label?lockName=report-${header.id}&operation=oncePerTick&period=36500d")
                .process(locks.journal.step("runs")));

        List.of(1, 2, 1).forEach(id -> nameOf("direct:to", id));

        assertThat(locks.journal.count("runs")).isEqualTo(2);
        assertThat(new RedlockAdmin(locks.context, null, "a test").overview().toString())
                .doesNotContain("label");
    }

    @Test
    void usesThatCannotWorkAreRefusedAtTheStart() throws Exception {
        startRoutes(r -> {});

        assertThatThrownBy(locks.context.getEndpoint("redlock:a?lockName=")::createProducer)
                .hasMessageContaining("lockName must not be blank");
        assertThatThrownBy(locks.context.getEndpoint(STEP + "&operation=oncePerTick&catchUp=1h")::createProducer)
                .hasMessageContaining("catchUp");
        assertThatThrownBy(() -> locks.context.getEndpoint(STEP).createConsumer(exchange -> {}))
                .hasMessageContaining("lockName");
    }

    @Test
    void otherOptionsAreStillDecoded() {
        RedlockEndpoint endpoint =
                locks.context.getEndpoint("redlock:a?separator=%3B&handoverHeader=RAW(a+b)", RedlockEndpoint.class);

        assertThat(endpoint.getSeparator()).isEqualTo(";");
        assertThat(endpoint.getHandoverHeader()).isEqualTo("a+b");
    }

    @Test
    void aComputedUriIsDecodedLikeAWrittenOne() throws Exception {
        startRoutes(r -> {
            r.from("direct:to").to("redlock:why%253F");
            r.from("direct:slip").routingSlip(r.constant("redlock:why%253F"));
        });

        assertThat(nameOf("direct:slip", 0)).isEqualTo(nameOf("direct:to", 0)).isEqualTo("why?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a%2541",
                "why%3F",
                "a?separator=RAW(%41)",
                "a?separator=RAW{&}",
                "a?separator=%2B",
                "a?lockName=fixed"
            })
    void slashesAfterTheSchemeChangeNothing(String rest) throws Exception {
        RedlockEndpoint plain =
                (RedlockEndpoint) locks.context.getComponent("redlock").createEndpoint("redlock:" + rest);

        assertThat(locks.context.getEndpoint("redlock://" + rest, RedlockEndpoint.class))
                .returns(plain.getResource(), RedlockEndpoint::getResource)
                .returns(plain.getSeparator(), RedlockEndpoint::getSeparator)
                .returns(plain.getLockName(), RedlockEndpoint::getLockName);
    }

    @Test
    void aTemplateMaySendToIt() throws Exception {
        startRoutes(r -> {});

        assertThat(nameOf(STEP + "&scope=manual", 7)).isEqualTo("order-7");
    }

    private Object nameOf(String route, Object id) {
        Exchange done = locks.send(route, Map.of("id", id));
        assertThat(done.getException()).isNull();
        return done.getMessage().getHeader(RedlockConstants.RESOURCE);
    }
}
