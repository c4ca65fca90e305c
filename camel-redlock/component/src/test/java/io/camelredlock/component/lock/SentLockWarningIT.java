// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The log tells a route that relies on a lock which a note has taken into a queue, and leaves similar routes alone. */
@Isolated
@Tag("camel-contract")
final class SentLockWarningIT extends SendingRoutes {

    private static final String WARNING = "The first send to seda:";
    private static final String NOTE = "seda:note";
    private static final String WORK = "seda:work";
    private static final List<String> NEXT_STEPS = List.of("again", "queue", "toD", "lock", "permit");

    private void startWithQueues(Consumer<RouteBuilder> routes) throws Exception {
        start(r -> {
            routes.accept(r);
            r.from(NOTE).process(exchange -> {});
            r.from(WORK).to("direct:work");
            r.from("direct:work")
                    .process(exchange -> locks.journal.write(
                            !sent.isEmpty() && sent.get(sent.size() - 1).isValid() ? "held" : "free"));
            r.from("direct:again").to(step, "direct:work");
            r.from("direct:queue").to(WORK);
            r.from("direct:toD").toD(WORK);
            r.from("direct:lock").to(step.replace(name, name + "-other"), WORK);
            r.from("direct:permit").to(step.replace(name, name + "-other") + "&permits=2", WORK);
        });
    }

    /** Runs one route for each way to go on after the note, twice. */
    private void runEachNextStep(Consumer<RouteDefinition> note) throws Exception {
        startWithQueues(r -> NEXT_STEPS.forEach(next -> {
            RouteDefinition route = r.from(START + next).routeId(next).to(step).process(this::note);
            note.accept(route);
            route.to("direct:" + next);
        }));
        for (int round = 0; round < 2; round++) {
            for (String next : NEXT_STEPS) {
                call(START + next);
                until(() -> locks.journal.entries().size() == sent.size() && engine().leases() == 0);
            }
        }
    }

    @Test
    void warnsOnceForEachRoute() throws Exception {
        runEachNextStep(route -> route.to(NOTE));

        assertThat(warnings())
                .filteredOn(line -> line.contains(WARNING))
                .zipSatisfy(
                        NEXT_STEPS,
                        (line, next) -> assertThat(line)
                                .contains(name, "route '" + next + "'", "wireTap", "release step")
                                .contains(next.equals("again") ? "asks for it again" : "sends to a queue again"));
    }

    @Test
    void aNoteByWireTapLeavesTheLockToTheWork() throws Exception {
        runEachNextStep(route -> route.wireTap(NOTE).end());

        assertThat(locks.journal.entries()).containsOnly("held");
        assertThat(log.text()).doesNotContain(WARNING);
    }

    @Test
    void aReleaseStepSilencesTheWarning() throws Exception {
        runEachNextStep(route -> route.to(NOTE, release));

        assertThat(warnings()).isEmpty();
    }

    @Test
    void aReleaseStepThatWaitsForACommitSilencesTheWarning() throws Exception {
        startWithQueues(r -> r.from(START).to(step, NOTE, release, WORK));

        inTransaction(() -> call(START));

        assertThat(log.text()).doesNotContain(WARNING);
    }

    @Test
    void theWarningAboutALateCopyCallsANoteHarmless() throws Exception {
        startWithQueues(r -> {
            r.from(START).to(step).wireTap("direct:late");
            r.from("direct:late").process(exchange -> workMayEnd.await()).to("direct:work");
        });

        call(START);
        workMayEnd.countDown();

        assertStory("free");
        assertThat(warnings()).singleElement().asString().contains("harmless for a note");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tap",
                "request",
                "loop",
                "after a loop",
                "part",
                "shared part",
                "relay",
                "completion",
                "handler",
                "catch",
                "two locks"
            })
    void similarRoutesStaySilent(String shape) throws Exception {
        startWithQueues(r -> {
            RouteDefinition route = r.from(START);
            switch (shape) {
                case "tap" -> route.to(step, NOTE).wireTap(WORK);
                case "request" -> route.to(step, NOTE, WORK + "?waitForTaskToComplete=Always");
                case "loop" -> route.to(step).loop(2).to(WORK);
                case "after a loop" -> route.loop(2).to(step, NOTE).end().to(WORK);
                case "part" -> route.to(step, NOTE).multicast().to(WORK);
                case "shared part" ->
                    route.to(step, NOTE).recipientList(r.constant(WORK)).shareUnitOfWork();
                case "relay" -> route.to(step, "seda:relay");
                case "completion" -> route.to(step, NOTE, "direct:confirm");
                case "handler" ->
                    route.errorHandler(r.deadLetterChannel(WORK))
                            .to(step, NOTE)
                            .throwException(new IllegalStateException());
                case "catch" ->
                    route.to(step, NOTE)
                            .doTry()
                            .throwException(new IllegalStateException())
                            .doCatch(Exception.class)
                            .to(WORK);
                default -> route.to(step, "direct:lock");
            }
            r.from("seda:relay").to(step, "direct:lock");
            r.from("direct:confirm")
                    .onCompletion()
                    .modeBeforeConsumer()
                    .to(step, WORK)
                    .end()
                    .log("confirmed");
        });

        call(START);

        until(() -> !locks.journal.entries().isEmpty());
        assertThat(log.text()).doesNotContain(WARNING);
    }
}
