// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.twin;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Runs an application without a feature and with it, and compares what it has seen. Each difference is a fault, unless
 * a row of the manual's table explains it. Thread-safe. It needs no test library, so that it also runs in Quarkus.
 *
 * @param <C> describes a case
 */
public final class Twins<C> {

    /** The page with the table, from the folder of a module. */
    public static final Path PAGE = Path.of("../../src-docs/internals/differences.md");

    /** Runs to its end, and notes all that it can see. */
    @FunctionalInterface
    public interface Application {
        void run(boolean hasFeature, Observations seen) throws Exception;
    }

    /** An aspect in which the two runs differ. */
    public record Difference(String aspect, List<String> without, List<String> with) {}

    private final Map<String, BiPredicate<C, Difference>> rules = new ConcurrentHashMap<>();
    private final Set<String> shown = ConcurrentHashMap.newKeySet();

    /** Accepts the differences that match. The row is the text in the table's column "what differs". */
    public Twins<C> allow(String row, BiPredicate<C, Difference> rule) {
        rules.put(row, rule);
        return this;
    }

    /**
     * Fails at differences that no rule allows. Returns the run without the feature, to check that the case took place.
     */
    public Observations compare(C played, Application application) throws Exception {
        Observations without = new Observations();
        Observations with = new Observations();
        application.run(false, without);
        application.run(true, with);
        if (without.aspects().isEmpty()) {
            throw new AssertionError(played + " has observed nothing.");
        }
        String faults = Stream.concat(without.aspects().stream(), with.aspects().stream())
                .distinct()
                .map(aspect -> new Difference(aspect, without.get(aspect), with.get(aspect)))
                .filter(found -> !found.without().equals(found.with()) && !isAllowed(played, found))
                .map(fault -> "\n  " + fault.aspect() + ": " + fault.without() + " became " + fault.with())
                .collect(joining());
        if (!faults.isEmpty()) {
            throw new AssertionError("The feature changes " + played + ":" + faults);
        }
        return without;
    }

    private boolean isAllowed(C played, Difference difference) {
        List<String> rows = rules.entrySet().stream()
                .filter(rule -> rule.getValue().test(played, difference))
                .map(Map.Entry::getKey)
                .toList();
        shown.addAll(rows);
        return !rows.isEmpty();
    }

    /**
     * Fails unless each rule has a row, each row has a rule, and a case has shown each of them. Call it after the
     * cases.
     *
     * @param features picks the rows of this test by their first column
     */
    public void checkTable(Path page, Predicate<String> features) throws IOException {
        Set<String> rows = Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("|"))
                .skip(2)
                .map(line -> line.split(" *\\| *", -1))
                .filter(cells -> features.test(cells[1]))
                .map(cells -> cells[2])
                .collect(toSet());
        if (!rows.equals(rules.keySet()) || !rows.equals(shown)) {
            throw new AssertionError(page + " lists " + rows + ",\nthe test allows " + rules.keySet()
                    + ",\nand its cases showed " + shown);
        }
    }
}
