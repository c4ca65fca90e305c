// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.shapes;

import io.camelredlock.component.fixture.CamelRelease;
import io.camelredlock.component.shapes.Shape.Trait;
import io.camelredlock.core.harness.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.camel.builder.RouteBuilder;

/** One cell of the matrix. The feature is inside the shape or around it, and both may be nested in a further shape. */
record ShapeCase(Feature feature, Shape shape, boolean inside, Nesting nesting, Ending ending) {

    static final List<String> PARTS = List.of("0", "1", "2");

    /** How the first attempt at the work ends. */
    enum Ending {
        SUCCESS,
        EXCEPTION,
        ERROR,
        /** If the case has a transaction, that rolls back after the work has succeeded. */
        ROLLBACK,
        LOST_LEASE,
        ORDERLY_STOP,
        FORCED_STOP;

        boolean isStop() {
            return this == ORDERLY_STOP || this == FORCED_STOP;
        }

        boolean letsWorkFinish() {
            return this == SUCCESS || this == ORDERLY_STOP;
        }

        boolean endsTheLease() {
            return this == LOST_LEASE || this == FORCED_STOP;
        }
    }

    /** A nesting encloses both the shape and the feature. */
    @SuppressWarnings("ImmutableEnumChecker") // The links are lambdas without state.
    enum Nesting {
        PLAIN(j -> j.from().to(j.next())),
        TRANSACTION(j -> Shape.transacted(j, Effects.JDBC)),
        /** An error handler would not repeat a split, because Camel counts its failure as exhausted. */
        RETRY(j -> j.from()
                .doTry()
                .to(j.next())
                .doCatch(Exception.class)
                .setHeader("again", j.r().constant(true))
                .end()
                .filter(j.r().header("again"))
                .to(j.next()));

        private final Joint.Link link;

        Nesting(Joint.Link link) {
            this.link = link;
        }

        /** Only a key can make a retry skip its work. A permit or a leadership does not protect a commit. */
        boolean appliesTo(Feature feature) {
            return switch (this) {
                case PLAIN -> true;
                case TRANSACTION -> feature != Feature.PERMITS && feature != Feature.MASTER;
                case RETRY -> feature == Feature.REPOSITORY;
            };
        }
    }

    static List<ShapeCase> all() {
        List<ShapeCase> all = new ArrayList<>();
        for (Feature feature : Feature.values()) {
            for (Shape shape : Shape.values()) {
                for (Nesting nesting : Nesting.values()) {
                    for (Ending ending : Ending.values()) {
                        all.add(new ShapeCase(feature, shape, true, nesting, ending));
                        all.add(new ShapeCase(feature, shape, false, nesting, ending));
                    }
                }
            }
        }
        all.removeIf(one -> !one.exists());
        return all;
    }

    private boolean exists() {
        return (inside || !shape.escapes(feature))
                && (shape != Shape.KAMELET || CamelRelease.RUNS_KAMELETS)
                && nesting.appliesTo(feature)
                && (nesting == Nesting.PLAIN || !ending.isStop());
    }

    String name() {
        return feature + (inside ? "-inside-" : "-around-") + shape + "-" + nesting + "-" + ending;
    }

    /** Half of the cases run under a foreign interceptor, and the next seed takes the other half. */
    boolean isIntercepted() {
        return (Integer.bitCount(name().hashCode()) + Samples.SEED) % 2 == 0;
    }

    List<String> parts() {
        return shape.has(Trait.PARTS) ? PARTS : List.of(critical());
    }

    /** The part that meets the ending. A finished tick ends its route, so the other member might not get past it. */
    String critical() {
        return feature == Feature.TICK && inside && shape.has(Trait.STOPS_EARLY) ? "0" : "1";
    }

    /** The name of the lock, key or tick that protects a part. */
    String resource(String part) {
        return feature == Feature.MASTER ? name() : name() + "-" + (inside ? part : "all");
    }

    boolean rollsBackLate() {
        return ending == Ending.ROLLBACK && (nesting == Nesting.TRANSACTION || shape.has(Trait.TRANSACTION));
    }

    String entry() {
        return "direct:" + name() + "-0";
    }

    void addRoutes(RouteBuilder r, String member, Ledger ledger) {
        List<Joint.Link> links = Stream.of(
                        nesting.link, inside ? shape.link : feature.link, inside ? feature.link : shape.link)
                .skip(nesting == Nesting.PLAIN ? 1 : 0)
                .toList();
        for (int index = 0; index < links.size(); index++) {
            String id = name() + "-" + index;
            Joint.Link link = links.get(index);
            String next = "direct:" + name() + "-" + (index + 1);
            link.accept(new Joint(
                    r,
                    link.equals(feature.link)
                            ? Joint.route(r, "direct:" + id, id)
                            : r.from("direct:" + id).routeId(id),
                    id,
                    next,
                    member,
                    ledger));
        }
        String work = name() + "-" + links.size();
        Joint.route(r, "direct:" + work, work).process(ledger::work).process(ledger::effect);
    }
}
