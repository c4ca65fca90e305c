// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.RedlockException;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.ChoiceDefinition;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.model.TryDefinition;

/**
 * Fills routes with random locks, blocks, handlers and calls of {@code direct:0}, {@code direct:1} and so on. Calls may
 * form circles.
 */
record RandomRoutes(RouteBuilder builder, Random random, int callable) {

    private static final List<Class<? extends Exception>> FAILURES =
            List.of(Exception.class, IOException.class, RedlockException.class, LeaseLostException.class);

    void fill(RouteDefinition route) {
        if (random.nextInt(6) == 0) {
            route.errorHandler(builder.deadLetterChannel(call()));
        }
        if (random.nextInt(6) == 0) {
            route.onException(oneOf(FAILURES)).handled(random.nextBoolean()).to(uri());
        }
        addSteps(route, 2);
    }

    void addSteps(ProcessorDefinition<?> block, int depth) {
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            switch (depth == 0 ? -1 : random.nextInt(30)) {
                case 0 -> addSteps(block.filter(builder.body()), depth - 1);
                case 1 -> addSteps(block.split(builder.body()), depth - 1);
                case 2 -> addSteps(block.loop(2), depth - 1);
                case 3 ->
                    addSteps(
                            block.aggregate(builder.body(), AggregationStrategies.useLatest())
                                    .completionSize(2),
                            0);
                case 4 -> block.wireTap(uri());
                case 5 -> block.enrich(uri());
                case 6 -> block.recipientList(builder.constant(call() + "," + uri()));
                case 7 -> {
                    TryDefinition attempt = block.doTry();
                    addSteps(attempt, 0);
                    attempt.doCatch(oneOf(FAILURES)).to(uri()).end();
                }
                case 8 -> {
                    ChoiceDefinition choice = block.choice();
                    choice.when(builder.body()).to(uri()).stop();
                    choice.otherwise().to(uri()).end();
                }
                case 9 -> {
                    RedlockPolicy policy = new RedlockPolicy();
                    policy.setResource("block");
                    addSteps(block.pipeline().policy(policy), 0);
                }
                default -> block.to(uri());
            }
        }
    }

    private String uri() {
        return switch (random.nextInt(10)) {
            case 0, 1 ->
                oneOf(List.of(
                        "redlock:a",
                        "redlock:b?timeout=1s",
                        "redlock:a?operation=release",
                        "redlock:a?operation=adopt"));
            case 2 -> oneOf(List.of("seda:queue", "seda:full?discardWhenFull=true"));
            case 3, 4, 5 -> "log:work";
            default -> call();
        };
    }

    private String call() {
        return "direct:" + random.nextInt(callable);
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
