// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.report;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/**
 * Prints a line for each class that has failed, for {@code .ci/judging}: {@code stalled CLASS} if all its failures are
 * waits during which the JVM stood still, and otherwise {@code red CLASS}. It exits with 1 if no test ran.
 */
public final class Verdict {

    /** The tests' {@code FailedWaits} adds this to a failed wait. */
    private static final String STOOD_STILL = "This JVM stood still for";

    private Verdict() {}

    /** The arguments are the project's folder and the instant at which the tests started. */
    public static void main(String[] arguments) throws IOException {
        List<Element> tests = Reports.testsSince(Path.of(arguments[0]), Instant.parse(arguments[1]));
        if (tests.stream().noneMatch(test -> Reports.below(test, "skipped").isEmpty())) {
            System.err.println("No test ran. Check the tags and the classes that this stage selects.");
            System.exit(1);
        }
        Map<String, Boolean> onlyStalled = new TreeMap<>();
        for (Element test : tests) {
            // Leaves out a nested class and the suffix of the report.
            String type = test.getAttribute("classname").replaceFirst("[$(].*", "");
            Stream.of("failure", "error")
                    .flatMap(kind -> Reports.below(test, kind).stream())
                    .forEach(failure -> onlyStalled.merge(type, isStalledWait(failure), Boolean::logicalAnd));
        }
        onlyStalled.forEach((type, isStalled) -> System.out.println((isStalled ? "stalled " : "red ") + type));
    }

    /**
     * JUnit attaches a failure of the clean-up, where a referee may have found two holders, as a suppressed exception.
     */
    private static boolean isStalledWait(Element failure) {
        List<String> suppressed = failure.getTextContent()
                .lines()
                .filter(line -> line.strip().startsWith("Suppressed: "))
                .toList();
        return suppressed.stream().anyMatch(line -> line.contains(STOOD_STILL))
                && suppressed.stream()
                        .allMatch(line -> line.contains(STOOD_STILL) || line.contains("TimeoutException"));
    }
}
