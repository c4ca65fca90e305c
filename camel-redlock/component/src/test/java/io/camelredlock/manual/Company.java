// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static org.apache.camel.builder.Builder.body;
import static org.apache.camel.builder.Builder.simple;

import io.camelredlock.component.fixture.TestMember;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.camel.Exchange;
import org.apache.camel.builder.AdviceWith;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.SplitDefinition;
import org.springframework.beans.BeanWrapperImpl;

/**
 * What ordinary routes have besides the manual's samples. Each leaves the lines of an item to the step that works on
 * them.
 */
public enum Company {
    REMOVED_HEADERS,
    GLOBAL_COMPLETION,
    FILTER,
    SPLIT_INTO_TEXTS,
    SPLIT_INTO_LISTS,
    MAP_BODY;

    /** The filter drops the item that has only this line. */
    public static final String UNWANTED = "unwanted";

    private static final int LINES_PER_PART = 50;
    private static final String COMPLETED = "CompanyCompleted";

    /** Adds what a builder must have before its first route. */
    public void prepare(RouteBuilder routes) {
        if (this == GLOBAL_COMPLETION) {
            routes.onCompletion().process(exchange -> exchange.getContext().setVariable(COMPLETED, true));
        }
    }

    /** Returns false until the global completion, if there is one, has run. A sample must not switch it off. */
    public boolean hasCompletedOn(TestMember member) {
        return this != GLOBAL_COMPLETION || member.context.getVariable(COMPLETED) != null;
    }

    /** Adds its steps to the route, and returns the block to which the work belongs. */
    public ProcessorDefinition<?> joins(ProcessorDefinition<?> route) {
        return switch (this) {
            case REMOVED_HEADERS -> route.removeHeaders("*");
            case GLOBAL_COMPLETION -> route;
            case FILTER -> route.filter(exchange -> !linesOf(exchange).equals(List.of(UNWANTED)));
            case SPLIT_INTO_TEXTS -> route.setBody(Company::textOf).split(body().tokenize("\n", LINES_PER_PART, false));
            case SPLIT_INTO_LISTS -> splitIntoLists(route.setBody(Company::linesOf));
            case MAP_BODY -> route.setBody(exchange -> Map.of("item", textOf(exchange)));
        };
    }

    /**
     * Adds a sample to a member that has not started, and joins its last route before the step that sends to the URI.
     */
    void joins(RouteBuilder sample, String uri, TestMember member) throws Exception {
        member.addService().route(sample);
        int last = member.context.getRouteDefinitions().size() - 1;
        AdviceWith.adviceWith(
                member.context,
                last,
                false,
                route -> joins(route.weaveByToUri(uri).replace()).to(uri));
    }

    public boolean replacesBody() {
        return splits() || this == MAP_BODY;
    }

    boolean splits() {
        return this == SPLIT_INTO_TEXTS || this == SPLIT_INTO_LISTS;
    }

    /** Uses the option {@code group} on a Camel that has it, such as 4.22. */
    private static SplitDefinition splitIntoLists(ProcessorDefinition<?> route) {
        if (!new BeanWrapperImpl(new SplitDefinition()).isWritableProperty("group")) {
            return route.split(simple("${collate(" + LINES_PER_PART + ")}"));
        }
        SplitDefinition split = route.split(body());
        new BeanWrapperImpl(split).setPropertyValue("group", String.valueOf(LINES_PER_PART));
        return split;
    }

    /** Reads a text, a map with the key "item", or a list of those or of Kafka's records. */
    public static List<String> linesOf(Exchange exchange) {
        return linesIn(exchange.getMessage().getBody(), exchange);
    }

    private static List<String> linesIn(Object body, Exchange exchange) {
        if (body instanceof Exchange record) {
            return linesOf(record);
        }
        if (body instanceof Map<?, ?> row) {
            return linesIn(row.get("item"), exchange);
        }
        if (body instanceof Collection<?> parts) {
            return parts.stream()
                    .flatMap(part -> linesIn(part, exchange).stream())
                    .toList();
        }
        return exchange.getContext()
                .getTypeConverter()
                .convertTo(String.class, exchange, body)
                .lines()
                .toList();
    }

    static String textOf(Exchange exchange) {
        return String.join("\n", linesOf(exchange));
    }
}
