// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Lists the skipped tests in the reports of Surefire and Failsafe, by reason. */
public final class SkippedTests {

    private SkippedTests() {}

    /** The arguments are the project's folder and the instant at which the build started; older reports are ignored. */
    public static void main(String[] arguments) throws IOException {
        System.out.print(list(Path.of(arguments[0]), Instant.parse(arguments[1])));
    }

    static String list(Path project, Instant start) throws IOException {
        Map<String, Map<String, Integer>> byReason = new TreeMap<>();
        for (Path report : reports(project, start)) {
            NodeList skips = skipsIn(report);
            for (int i = 0; i < skips.getLength(); i++) {
                Element skip = (Element) skips.item(i);
                String type = ((Element) skip.getParentNode()).getAttribute("classname");
                byReason.computeIfAbsent(reason(skip), reason -> new TreeMap<>())
                        .merge(type.replaceFirst("^([a-z]+\\.)+", ""), 1, Integer::sum);
            }
        }
        StringBuilder text = new StringBuilder(byReason.isEmpty() ? "No test was skipped.\n" : "Skipped tests:\n");
        byReason.forEach((reason, types) -> {
            text.append("  " + reason + "\n");
            types.forEach((type, count) -> text.append("    " + count + " in " + type + "\n"));
        });
        return text.toString();
    }

    private static List<Path> reports(Path project, Instant start) throws IOException {
        try (Stream<Path> files = Files.walk(project)) {
            return files.filter(file -> file.toString().matches(".*-reports.TEST-.*\\.xml"))
                    .filter(file -> file.toFile().lastModified() >= start.toEpochMilli())
                    .toList();
        }
    }

    private static NodeList skipsIn(Path report) throws IOException {
        try {
            return DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(report.toFile())
                    .getElementsByTagName("skipped");
        } catch (ParserConfigurationException | SAXException unreadable) {
            throw new IOException("Cannot read " + report, unreadable);
        }
    }

    /** A disabled test has a message; a failed assumption may have only a stack trace. */
    private static String reason(Element skip) {
        return (skip.getAttribute("message") + "\n" + skip.getTextContent())
                .lines()
                .map(line -> line.replaceFirst(
                                "^([\\w.]+Exception: )*(Assumption failed: |assumption was not met due to: )?", "")
                        .strip())
                .filter(line -> !line.isEmpty())
                .findFirst()
                .orElse("no reason given");
    }
}
