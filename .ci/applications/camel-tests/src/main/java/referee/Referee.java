// SPDX-License-Identifier: Apache-2.0
package referee;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.core.Redlock;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.RedisNodes;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.camel.ContextTestSupport;

/**
 * Runs Camel's tests in each {@link Pass}, and fails if one of them shows a fault of ours. The properties
 * {@code passes} and {@code only} take regular expressions for the passes and the simple names of classes.
 *
 * <p>Most of these tests sleep, so many classes run at once. That upsets some of them. A suspect therefore counts only
 * if, alone and three times in turn, it passes without our jars and stays suspect with them.
 * Each pass must also convict the {@link Canaries}.
 */
public final class Referee {

    private static final String CLASSES =
            "org/apache/camel/(processor|issues|component/(seda|direct))/[^$]*Test\\.class";

    /** Manual tests, load tests, and those that need Log4j. */
    private static final String LEFT_OUT =
            ".*(Manual|Performance|PerformanceCount|Stress|StackOverflowIssue|SimpleMockSample|Camel715ThreadProcessor|WithProvidedLogger|SplitterWireTapStreamCache)Test";

    /** Each context scans packages for type converters. In Camel's large jar that would cost more than the test. */
    private static final Path UNPACKED = Path.of("target", "camel-tests").toAbsolutePath();

    private static final String ONLY = System.getProperty("only", ".*");
    private static final String CANARIES = Canaries.class.getName();

    /** Of about 2,700. Fewer mean that the set-up is broken, and that the checks have seen little. */
    private static final int MIN_PASSED = 2_000;

    private final Pass pass;
    private final RedisNodes redis;
    private final Set<Finding> faults = new LinkedHashSet<>();

    /** The tests that have had a run without suspicion, or that fail without our jars too. */
    private final Set<String> cleared = new HashSet<>();

    private Referee(Pass pass, RedisNodes redis) {
        this.pass = pass;
        this.redis = redis;
    }

    public static void main(String[] arguments) throws Exception {
        unpackTests();
        List<String> classes = classes();
        List<Callable<Boolean>> passes = new ArrayList<>();
        for (Pass pass : Pass.values()) {
            if (pass != Pass.BARE && pass.name().matches(System.getProperty("passes", ".*"))) {
                passes.add(() -> {
                    try (RedisNodes redis = RedisNodes.start(1)) {
                        return new Referee(pass, redis).judge(classes);
                    }
                });
            }
        }
        // One pass can use the processors while another waits for its last tests.
        ExecutorService threads = Executors.newFixedThreadPool(2);
        List<Future<Boolean>> verdicts = threads.invokeAll(passes);
        threads.shutdown();
        boolean holds = !verdicts.isEmpty();
        for (Future<Boolean> verdict : verdicts) {
            holds &= verdict.get();
        }
        System.exit(holds ? 0 : 1);
    }

    private static void unpackTests() throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(jarOf(ContextTestSupport.class));
                Stream<Path> entries = Files.walk(jar.getPath(""))) {
            for (Path entry : entries.filter(Files::isRegularFile).toList()) {
                Path file = UNPACKED.resolve(entry.toString());
                Files.createDirectories(file.getParent());
                Files.copy(entry, file, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private static List<String> classes() throws IOException {
        try (JarFile jar = new JarFile(jarOf(ContextTestSupport.class).toFile())) {
            Stream<String> ofCamel = jar.stream()
                    .map(entry -> entry.getName())
                    .filter(name -> name.matches(CLASSES))
                    .map(name -> name.replace(".class", "").replace('/', '.'))
                    .filter(name -> name.matches(".*\\.(" + ONLY + ")") && !name.matches(LEFT_OUT))
                    .sorted();
            return Stream.concat(Stream.of(CANARIES), ofCamel).toList();
        }
    }

    private boolean judge(List<String> classes) throws Exception {
        List<Finding> first = run(pass, classes.stream().filter(pass::canRun).toList(), 24);
        faults.addAll(confirmed(
                first.stream().filter(found -> found.isSuspectIn(pass)).toList()));
        Map<Finding.Kind, Integer> counts = new TreeMap<>();
        first.forEach(found -> counts.merge(found.kind(), 1, Integer::sum));
        List<String> complaints = new ArrayList<>();
        Set<Finding.Kind> unproven = new HashSet<>(Canaries.expectedIn(pass));
        for (Finding fault : faults) {
            if (fault.testClass().equals(CANARIES)) {
                unproven.remove(fault.kind());
            } else {
                complaints.add(fault.toString());
            }
        }
        unproven.forEach(kind -> complaints.add("The check " + kind + " has missed its canary"));
        if (ONLY.equals(".*") && counts.getOrDefault(Finding.Kind.PASSED, 0) < MIN_PASSED) {
            complaints.add("Fewer than " + MIN_PASSED + " tests have passed");
        }
        System.out.println(pass + ": " + complaints.size() + " faults; the first run, with canaries: " + counts);
        complaints.forEach(complaint -> System.out.println(pass + ": " + complaint));
        return complaints.isEmpty();
    }

    private List<Finding> confirmed(List<Finding> suspects) throws Exception {
        List<Finding> left = stillSuspect(suspects, 6);
        for (int round = 0; round < 3; round++) {
            List<String> ofCamel = run(Pass.BARE, classesOf(left), 1).stream()
                    .filter(found -> found.isSuspectIn(Pass.BARE))
                    .map(Finding::id)
                    .toList();
            ofCamel.forEach(id -> System.out.println(pass + ": " + id + " fails without our jars too"));
            cleared.addAll(ofCamel);
            left = left.stream().filter(found -> !cleared.contains(found.id())).toList();
            if (classesOf(left).equals(List.of(CANARIES))) {
                break;
            }
            left = stillSuspect(left, 1);
        }
        return left;
    }

    private List<Finding> stillSuspect(List<Finding> suspects, int atOnce) throws Exception {
        return run(pass, classesOf(suspects), atOnce).stream()
                .filter(found -> found.isSuspectIn(pass) && !cleared.contains(found.id()))
                .toList();
    }

    private static List<String> classesOf(List<Finding> findings) {
        return findings.stream().map(Finding::testClass).distinct().toList();
    }

    /** Each run has its own JVM and folder, because Camel's tests leave static state and files behind. */
    private List<Finding> run(Pass with, List<String> classes, int atOnce) throws Exception {
        Path folder = Files.createTempDirectory(UNPACKED.getParent(), with + "-" + atOnce + "-");
        Files.write(folder.resolve(Worker.CLASSES), classes);
        Files.createSymbolicLink(
                Files.createDirectories(folder.resolve("src/test")).resolve("resources"), UNPACKED);
        Path log = folder.resolve("log");
        Process worker = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xms512m",
                        "-Xmx2g",
                        "-Dpass=" + with,
                        "-Dnodes=" + redis.addresses(),
                        "-cp",
                        classPath(with),
                        Worker.class.getName(),
                        String.valueOf(atOnce))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (worker.waitFor() != 0) {
            throw new IllegalStateException("The worker of " + with + " has failed:\n" + Files.readString(log));
        }
        List<Finding> findings = Files.readAllLines(folder.resolve(Worker.REPORT)).stream()
                .map(Finding::parse)
                .toList();
        return note(with, findings);
    }

    private List<Finding> note(Pass with, List<Finding> findings) {
        findings.stream().filter(Finding::isCertain).forEach(faults::add);
        findings.stream().collect(Collectors.groupingBy(Finding::id)).forEach((id, ofTest) -> {
            if (with == pass && ofTest.stream().noneMatch(found -> found.isSuspectIn(pass))) {
                cleared.add(id);
            }
        });
        return findings;
    }

    private static String classPath(Pass with) throws IOException {
        Set<Path> ours = Set.of(jarOf(RedlockComponent.class), jarOf(JedisRedlock.class), jarOf(Redlock.class));
        List<String> entries = new ArrayList<>();
        for (String written : System.getProperty("java.class.path").split(File.pathSeparator)) {
            // The class loader resolves symbolic links, and the local repository may have some.
            Path entry = Path.of(written).toRealPath();
            if (with != Pass.BARE || !ours.contains(entry)) {
                entries.add((entry.equals(jarOf(ContextTestSupport.class)) ? UNPACKED : entry).toString());
            }
        }
        return String.join(File.pathSeparator, entries);
    }

    private static Path jarOf(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }
}
