// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.twins.shop;

import static io.camelredlock.core.harness.Patience.PATIENCE;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.core.Redlock;
import io.camelredlock.twin.Observations;
import io.camelredlock.twin.Twins;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.component.micrometer.eventnotifier.MicrometerExchangeEventNotifier;

/**
 * Plays the cases of the twin test. An order of one or three parts comes in, and the route writes a receipt and a row
 * for each part. The first attempt may fail, and the second succeeds.
 *
 * <p>Equal twins prove nothing if the case did not take place. So the plain twin must leave the rows that its ending
 * implies, and the other must have held its lock, have waited if it should, and hold nothing at the end.
 *
 * @param rival the engine of another member on the same Redis
 * @param members gives the context for a run with or without the feature
 */
public record Shop(
        Twins<TwinCase> twins, Redlock rival, Function<Boolean, Member> members, Function<Run, Caller> callers) {

    public void compare(TwinCase played) throws Exception {
        Observations plain = twins.compare(played, (hasFeature, seen) -> play(new Run(played, hasFeature, seen)));
        check(
                plain.get("rows").equals(played.plainRows()),
                played + " left other rows without the feature: " + plain.get("rows"));
        check(
                plain.get("failure").size() == played.attempts() - 1,
                played + " had other failures without the feature: " + plain.get("failure"));
        check(plain.get("attempt 1 work a MDC order").equals(List.of("shop 1")), played + " has no MDC.");
        check(
                plain.aspects().stream().anyMatch(aspect -> aspect.startsWith("meter camel.")),
                played + " has no meters.");
    }

    private void play(Run run) throws Exception {
        Member member = members.apply(run.hasFeature);
        Caller caller = callers.apply(run);
        MicrometerExchangeEventNotifier events = new MicrometerExchangeEventNotifier();
        events.setMeterRegistry(run.witness.registry());
        events.setCamelContext(member.context());
        member.context().getManagementStrategy().addEventNotifier(events);
        try {
            deliver(run, member, caller);
        } finally {
            member.stop();
            member.context().getManagementStrategy().removeEventNotifier(events);
            caller.rows().forEach(row -> run.witness.note("rows", row));
            caller.end();
        }
        run.witness.noteMeters();
        check(
                Set.copyOf(run.entered.values()).equals(Set.of(run.hasFeature)),
                run.played + " was under the feature like this: " + run.entered);
    }

    private void deliver(Run run, Member member, Caller caller) throws Exception {
        TwinCase played = run.played;
        AutoCloseable taken = run.hasFeature && played.waits()
                ? played.feature().takeBy(rival, run.name, played.waitingBody())
                : null;
        member.start(new ShopRoutes(run, caller));
        try (ProducerTemplate template = member.context().createProducerTemplate()) {
            FutureTask<Boolean> client = new FutureTask<>(() -> {
                caller.deliver(template);
                return true;
            });
            new Thread(client, "client of " + played).start();
            if (taken != null) {
                awaitRefusal(run, engineOf(member));
                taken.close();
            }
            client.get(PATIENCE.multipliedBy(2).toSeconds(), TimeUnit.SECONDS);
        }
        if (run.hasFeature && played.marksFailedWork()) {
            List<String> rows = caller.rows();
            check(Set.copyOf(rows).size() == rows.size(), played + " repeated committed work: " + rows);
        }
        if (run.hasFeature && played.feature() != Feature.LEADERSHIP) {
            Run.await(played + " releases all", () -> engineOf(member).leases() == 0);
        }
    }

    private static void awaitRefusal(Run run, Redlock engine) {
        String body = run.played.waitingBody();
        boolean waitsInRoute = run.played.feature() != Feature.LEADERSHIP;
        Run.await(
                run.played + " waits",
                () -> (!waitsInRoute || run.arrived.contains(body)) && engine.hasQuorum() && engine.waiters() > 0);
        // The nodes answer in order, so after an answer to this question they have refused the attempt.
        Run.await(
                "the nodes answer",
                () -> engine.inspectAsync(run.name)
                        .handle((holder, failure) -> failure == null)
                        .toCompletableFuture()
                        .get());
        check(!run.entered.containsKey(body), run.played + " did not wait for the other member.");
    }

    private static Redlock engineOf(Member member) {
        return member.context().hasService(RedlockClusterService.class).redlock();
    }

    private static void check(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }
}
