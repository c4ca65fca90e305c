// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.core.simulation.SeedSearch;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compiles each {@link Mutation} of a module, loads it in place of the real class, and expects the simulation or a test
 * to fail.
 */
@ExtendWith(MutedLog.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class MutationTesting {

    private static final int SCHEDULES = Integer.getInteger("mutants.schedules", 4_000);
    private static final String CLASS_PATH =
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));

    protected abstract Stream<Mutation> mutations();

    /** {@code -Dmutants=S-M} selects by a regular expression for a part of the name. */
    Stream<Mutation> selected() {
        return mutations()
                .filter(mutation -> mutation.name().matches(".*(" + System.getProperty("mutants", "") + ").*"));
    }

    @ParameterizedTest
    @MethodSource("selected")
    void appliesToThePresentSources(Mutation mutant) throws IOException {
        assertThat(mutant.mutate()).contains(mutant.after());
        if (mutant.isDetectedByATest()) {
            assertThat(mutant.testClass()).endsWith("Test");
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("selected")
    void isDetected(Mutation mutant, @TempDir Path classes) throws Exception {
        compile(mutant, classes);

        try (URLClassLoader world = loader(classes)) {
            boolean isDetected = mutant.isDetectedByATest() ? fails(world, mutant) : violates(world, mutant);
            assertThat(isDetected)
                    .as("%s detects %s", mutant.detectedBy(), mutant)
                    .isTrue();
        }
    }

    private static void compile(Mutation mutant, Path classes) throws IOException {
        if (mutant.resource().isPresent()) {
            Path script = classes.resolve(mutant.resource().get());
            Files.createDirectories(script.getParent());
            Files.writeString(script, mutant.mutate());
            return;
        }
        Path source = Files.writeString(classes.resolve(mutant.type() + ".java"), mutant.mutate());
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int result = ToolProvider.getSystemJavaCompiler()
                .run(null, null, errors, "-proc:none", "-cp", CLASS_PATH, "-d", classes.toString(), source.toString());
        assertThat(result)
                .as("%s compiles: %s", mutant, errors.toString(StandardCharsets.UTF_8))
                .isZero();
    }

    private static URLClassLoader loader(Path classes) throws MalformedURLException {
        List<URL> path = new ArrayList<>();
        path.add(classes.toUri().toURL());
        for (String entry : CLASS_PATH.split(File.pathSeparator, -1)) {
            path.add(new File(entry).toURI().toURL());
        }
        return new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    private static boolean violates(ClassLoader world, Mutation mutant) throws ReflectiveOperationException {
        return (boolean) world.loadClass(SeedSearch.class.getName())
                .getMethod("findsViolation", String.class, int.class)
                .invoke(null, mutant.detectedBy(), SCHEDULES);
    }

    private static boolean fails(ClassLoader world, Mutation mutant) throws IOException, ReflectiveOperationException {
        Class<?> type = world.loadClass(mutant.testClass());
        Constructor<?> constructor = type.getDeclaredConstructor();
        Method method = Stream.of(type.getDeclaredMethods())
                .filter(declared -> declared.getName().equals(mutant.testMethod()))
                .findFirst()
                .orElseThrow();
        Object[] arguments = new Object[method.getParameterCount()];
        Arrays.setAll(arguments, i -> convert(mutant.testArguments().get(i), method.getParameterTypes()[i]));
        constructor.setAccessible(true);
        method.setAccessible(true);
        Object instance = constructor.newInstance();
        setUp(instance);
        try {
            method.invoke(instance, arguments);
            return false;
        } catch (InvocationTargetException failed) {
            assertThat(failed.getCause()).isNotInstanceOf(LinkageError.class);
            return true;
        }
    }

    private static Object convert(String argument, Class<?> type) {
        return switch (type.getName()) {
            case "int", "long" -> Integer.valueOf(argument);
            case "boolean" -> Boolean.valueOf(argument);
            default -> argument;
        };
    }

    /**
     * A test without its set-up would fail whatever the mutant does. Its annotations belong to another class loader.
     */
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
}
