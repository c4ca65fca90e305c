// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.simulation.SeedSearch;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compiles each {@link Mutation}, loads it in place of the real class, and expects the simulation or a test to fail. */
class MutantsTest {

    private static final Logger LOG = LoggerFactory.getLogger(MutantsTest.class);
    private static final int SCHEDULES = Integer.getInteger("mutants.schedules", 4_000);
    private static final String CLASS_PATH =
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));

    @TempDir
    private Path classes;

    /** {@code -Dmutants=S-M} selects by a part of the name. */
    static Stream<Mutation> mutations() {
        List<Mutation> general =
                Stream.of(Mutant.values()).map(Mutant::mutation).toList();
        return Stream.of(general, FailoverMutants.IN_THE_ENGINE, FailoverMutants.IN_THE_MODEL)
                .flatMap(List::stream)
                .filter(mutation -> mutation.name().contains(System.getProperty("mutants", "")));
    }

    @ParameterizedTest
    @MethodSource("mutations")
    void isCaught(Mutation mutant) throws Exception {
        compile(mutant);

        String noticed = noticed(mutant.detectedBy());

        LOG.warn("MUTANT {} {}", mutant, noticed);
        assertThat(noticed).as("what %s says", mutant.detectedBy()).isNotEmpty();
    }

    private void compile(Mutation mutant) throws IOException {
        Path original = original(mutant.file());
        Path source = Files.createDirectory(classes.resolve("source")).resolve(mutant.file());
        Files.writeString(source, mutant.mutate(Files.readString(original)));
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        int result = compiler.run(
                null, null, null, "-proc:none", "-cp", CLASS_PATH, "-d", classes.toString(), source.toString());
        assertThat(result).as("exit code of the compiler").isZero();
    }

    private static Path original(String file) throws IOException {
        try (Stream<Path> sources = Files.walk(Path.of("src"))) {
            return sources.filter(source -> source.endsWith(file)).findFirst().orElseThrow();
        }
    }

    private String noticed(String by) throws Exception {
        List<URL> path = new ArrayList<>();
        path.add(classes.toUri().toURL());
        for (String entry : CLASS_PATH.split(File.pathSeparator, -1)) {
            path.add(url(entry));
        }
        try (URLClassLoader world =
                new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            int method = by.indexOf('#');
            return method < 0
                    ? firstViolation(world, by)
                    : failure(world, by.substring(0, method), by.substring(method + 1));
        }
    }

    private static String firstViolation(ClassLoader world, String takeover) throws Exception {
        return (String) world.loadClass(SeedSearch.class.getName())
                .getMethod("firstViolation", String.class, int.class)
                .invoke(null, takeover, SCHEDULES);
    }

    private static String failure(ClassLoader world, String test, String name) throws Exception {
        String file = Path.of("src", "test", "java")
                .relativize(original(test + ".java"))
                .toString();
        Class<?> type = world.loadClass(file.replace(".java", "").replace(File.separatorChar, '.'));
        Constructor<?> constructor = type.getDeclaredConstructor();
        Method method = type.getDeclaredMethod(name);
        constructor.setAccessible(true);
        method.setAccessible(true);
        Object instance = constructor.newInstance();
        setUp(instance);
        try {
            method.invoke(instance);
            return "";
        } catch (InvocationTargetException failed) {
            return String.valueOf(failed.getCause()).lines().limit(5).toList().toString();
        }
    }

    /** A test without its set-up would fail whatever the mutant does. Its annotations belong to another class loader. */
    private static void setUp(Object test) throws ReflectiveOperationException {
        for (Method method : test.getClass().getDeclaredMethods()) {
            if (Stream.of(method.getAnnotations())
                    .anyMatch(
                            annotation -> annotation.annotationType().getName().equals(BeforeEach.class.getName()))) {
                method.setAccessible(true);
                method.invoke(test);
            }
        }
    }

    private static URL url(String entry) throws MalformedURLException {
        return new File(entry).toURI().toURL();
    }
}
