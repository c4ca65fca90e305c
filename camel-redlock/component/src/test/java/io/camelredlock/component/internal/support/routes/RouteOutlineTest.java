// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.DeadNodes;
import io.camelredlock.component.fixture.WithoutRedis;
import java.util.ArrayList;
import java.util.List;
import org.apache.camel.NamedNode;
import org.apache.camel.Processor;
import org.apache.camel.Route;
import org.apache.camel.builder.AdviceWith;
import org.apache.camel.spi.TransactedPolicy;
import org.apache.camel.support.PluginHelper;
import org.apache.camel.support.ResourceHelper;
import org.apache.camel.support.processor.idempotent.MemoryIdempotentRepository;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pins what the outlines assume about Camel. */
@Tag("camel-contract")
final class RouteOutlineTest extends WithoutRedis {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            redlock:a                                  | true
            redlock:a?operation=ACQUIRE                | true
            redlock:a?operation=${header.operation}    | true
            redlock:${header.a?timeout=}               | true
            redlock:a?timeout={{?unset}}               | true
            redlock:a?separator=RAW(&timeout=)         | true
            redlock:${body?.id}?timeout=1s             | false
            redlock:a?operation=TRYACQUIRE             | false
            redlock:a?operation={{unset:release}}      |
            log:redlock:a                              |
            """)
    void theOptionsOfALockAreReadAsCamelReadsThem(String uri, @Nullable Boolean holdsBack) throws Exception {
        RouteOutline outline = outlineOf(r -> r.from("direct:in").toD(uri));

        assertThat(locksOf(outline))
                .flatMap(step -> step.locks)
                .isEqualTo(holdsBack == null ? List.of() : List.of(new OutlineStep.Lock("redlock", holdsBack)));
    }

    @Test
    void aComponentIsOursUnderAnyName() throws Exception {
        RedlockComponent renamed = new RedlockComponent();
        renamed.getConfiguration().setNodes(DeadNodes.dead(2));
        renamed.getConfiguration().setKeyPrefix("redlock:");
        context.addComponent("locks", renamed);

        RouteOutline outline = outlineOf(r -> r.from("direct:in").to("locks:a?lockName=${body?.id}%&timeout=1s"));

        assertThat(locksOf(outline)).flatMap(step -> step.locks).containsExactly(new OutlineStep.Lock("locks", false));
    }

    @Test
    void onlyOurRepositoryAndItsSubclassesTakeKeys() throws Exception {
        context.getRegistry().bind("keys", new RedlockIdempotentRepository("keys") {});
        RouteOutline outline = outlineOf(r -> r.from("direct:in")
                .idempotentConsumer(r.body(), new MemoryIdempotentRepository())
                .idempotentConsumer(r.body())
                .idempotentRepository("#bean:keys")
                .log("works"));

        assertThat(outline.root().nested().filter(step -> step.is("idempotentConsumer")))
                .map(OutlineStep::takesLease)
                .containsExactly(false, true);
    }

    @ParameterizedTest
    @CsvSource({"own, own", "'#own', own", "'#bean:own', own", "{{unset:own}}, own", ", PROPAGATION_REQUIRED", ", only"
    })
    void aTransactedStepHasThePolicyThatCamelChose(@Nullable String ref, String name) throws Exception {
        List<Object> chosen = new ArrayList<>();
        for (String bean : name.equals("only") ? List.of(name) : List.of("own", "PROPAGATION_REQUIRED")) {
            context.getRegistry().bind(bean, new TransactedPolicy() {
                @Override
                public void beforeWrap(Route route, NamedNode definition) {
                    chosen.add(this);
                }

                @Override
                public Processor wrap(Route route, Processor steps) {
                    return steps;
                }
            });
        }

        RouteOutline outline =
                outlineOf(r -> r.from("direct:in").transacted(ref).log("works"));

        assertThat(chosen)
                .containsExactly(context.getRegistry().lookupByName(name))
                .containsExactly(outline.root().children.get(0).bean);
    }

    @Test
    void aTemplateKeepsItsOwnBeans() throws Exception {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("a");

        RouteOutline outline = outlineOf(r -> {
            r.routeTemplate("locked")
                    .templateBean("lock", RedlockPolicy.class, template -> policy)
                    .from("direct:in")
                    .policy("{{lock}}")
                    .log("works");
            r.templatedRoute("locked");
        });

        assertThat(locksOf(outline)).hasSize(1);
    }

    @Test
    void aCallFollowsTheReplacementOfItsRouteAndEndsInACircle() throws Exception {
        RouteOutline caller = outlineOf(r -> {
            r.from("direct:in").to("direct:work");
            r.from("direct:work").routeId("work").to("redlock:a").to("direct:in");
        });
        Route first = context.getRoute("work");
        assertThat(locksOf(caller)).hasSize(1);

        AdviceWith.adviceWith(
                context, "work", false, advice -> advice.weaveAddLast().to("redlock:b"));
        assertThat(locksOf(caller)).hasSize(2);
        assertThat(RouteOutlines.of(context).find(first)).isEmpty();

        context.getRouteController().stopRoute("work");
        context.removeRoute("work");
        assertThat(locksOf(caller)).isEmpty();
    }

    @Test
    void theClausesOfADoTryInYamlAreSteps() throws Exception {
        PluginHelper.getRoutesLoader(context).loadRoutes(ResourceHelper.fromString("try.yaml", """
                - from:
                    uri: direct:in
                    steps:
                      - doTry:
                          steps: [ to: "redlock:a" ]
                          doCatch: [ { exception: [ java.lang.Exception ], steps: [ to: "redlock:b" ] } ]
                          doFinally: { steps: [ to: "redlock:c" ] }
                """));

        assertThat(locksOf(outlineOf(r -> {})).stream().flatMap(OutlineStep::endpoints))
                .hasSize(3);
    }
}
