// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_ACCESS_STANDARD_STREAMS;
import static com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_THROW_GENERIC_EXCEPTIONS;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import io.camelredlock.core.recipes.JobRun;
import io.camelredlock.core.spi.Waiting;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.Timer;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The architecture rules of all published modules: clocks and threads are injected, nothing is printed, and every
 * failure has a type. Exempt classes are listed here.
 */
public final class HouseRules {

    /** Not part of the rules for every module: Camel subclasses some of its own at run time. */
    public static final ArchRule CLASSES_ARE_FINAL_UNLESS_MEANT_AS_A_BASE = classes()
            .that()
            .areNotInterfaces()
            .and()
            .areNotEnums()
            .and()
            .areNotAnonymousClasses()
            .and()
            .doNotHaveModifier(JavaModifier.ABSTRACT)
            .and(not(exceptionBase()))
            .should()
            .haveModifier(JavaModifier.FINAL)
            .allowEmptyShould(true);

    /** A recipe is built on the engine, and knows no more of it than another module does. */
    @ArchTest
    public static final ArchRule RECIPES_USE_NO_INTERNAL_FOLDER = noClasses()
            .that()
            .resideInAPackage("io.camelredlock.core.recipes..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.camelredlock.core.internal..")
            .allowEmptyShould(true);

    /** {@code FreshLookUp} must keep pace with the JVM's cache of names, which no ticker drives. */
    @ArchTest
    public static final ArchRule ONLY_THE_TICKER_READS_CLOCKS = noClasses()
            .that()
            .haveNameNotMatching("io\\.camelredlock\\.core\\.internal\\.time\\.(SystemTicker|BootClock.*)")
            .and()
            .doNotHaveSimpleName("FreshLookUp")
            .should()
            .accessTargetWhere(readsAClock())
            .allowEmptyShould(true);

    @ArchTest
    static final ArchRule NOBODY_SLEEPS = noClasses()
            .should()
            .accessTargetWhere(target(name("sleep")).and(targetOwner(belongToAnyOf(Thread.class, TimeUnit.class))))
            .allowEmptyShould(true);

    /** A future's own wait may run other tasks of a fork-join pool; see {@link Waiting}. */
    @ArchTest
    static final ArchRule ONE_CLASS_WAITS_FOR_FUTURES = noClasses()
            .that()
            .doNotBelongToAnyOf(Waiting.class)
            .should()
            .accessTargetWhere(target(nameMatching("join|get|quietlyJoin.*"))
                    .and(targetOwner(assignableTo(Future.class)))
                    .as("waits for a future. Call Waiting, or resultNow() if the future is done"))
            .allowEmptyShould(true);

    @ArchTest
    static final ArchRule THREADS_COME_FROM_OUTSIDE = noClasses()
            .that()
            .doNotHaveFullyQualifiedName("io.camelredlock.jedis.internal.node.StandaloneThreads")
            .and()
            .doNotHaveFullyQualifiedName("io.camelredlock.component.internal.support.engine.PlatformThreads")
            .should()
            .accessTargetWhere(makesThreads())
            .allowEmptyShould(true);

    @ArchTest
    static final ArchRule NOBODY_PRINTS = NO_CLASSES_SHOULD_ACCESS_STANDARD_STREAMS.allowEmptyShould(true);

    @ArchTest
    static final ArchRule EVERY_FAILURE_HAS_A_TYPE = NO_CLASSES_SHOULD_THROW_GENERIC_EXCEPTIONS.allowEmptyShould(true);

    /** Other modules use only a module's root package, and the core's packages beside {@code internal}. */
    @ArchTest
    static final ArchRule INTERNAL_FOLDERS_ARE_USED_BY_THEIR_MODULE_ALONE = classes()
            .that()
            .resideInAPackage("io.camelredlock..")
            .should(useNoInternalFolderOfAnotherModule())
            .allowEmptyShould(true);

    /** A getter ends a doubt, so bookkeeping that asked one would fail the work that it observes. */
    public static final ArchRule ONLY_A_GETTER_ASKS_A_GETTER = noClasses()
            .that()
            .doNotHaveSimpleName("ForeignLeaseWatch")
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "asks a getter that is meant for users. Use LeaseWatch",
                    access -> endsDoubt(access.getTargetOwner(), access.getName())
                            && !endsDoubt(
                                    access.getOriginOwner(), access.getOrigin().getName())));

    private HouseRules() {}

    private static boolean endsDoubt(JavaClass owner, String method) {
        return switch (method) {
            case "isValid", "remaining", "addListener", "verify", "verifyAsync" -> owner.isAssignableTo(Lease.class);
            case "loss" -> owner.isAssignableTo(Lease.class) || owner.isAssignableTo(JobRun.class);
            case "isAborted", "cause", "onAbort" -> owner.isAssignableTo(AbortSignal.class);
            case "isLost" -> owner.getSimpleName().matches("Current(Lock|Tick)");
            default -> false;
        };
    }

    /** No classes of different packages may depend on each other, directly or through others; see {@link Rings}. */
    public static ArchCondition<JavaClass> formNoRing() {
        return new Rings();
    }

    /** Takes the folders of a module, lowest first. None may use a later one. */
    public static ArchRule foldersDependOneWay(String root, List<String> lowestFirst) {
        LayeredArchitecture layers = layeredArchitecture().consideringOnlyDependenciesInLayers();
        for (String folder : lowestFirst) {
            layers = layers.layer(folder).definedBy(root + ".internal." + folder);
        }
        for (int i = 0; i < lowestFirst.size(); i++) {
            String[] lower = lowestFirst.subList(0, i).toArray(String[]::new);
            layers = lower.length == 0
                    ? layers.whereLayer(lowestFirst.get(i)).mayNotAccessAnyLayer()
                    : layers.whereLayer(lowestFirst.get(i)).mayOnlyAccessLayers(lower);
        }
        return layers;
    }

    /**
     * Adds two demands to {@link #foldersDependOneWay}: the list has every folder, and no folder reaches a later one
     * through a class of the root package. So a folder may use an exception or a constant there, but no class that is
     * built on that folder's users.
     */
    public static ArchRule rootLeadsToNoLaterFolder(String root, List<String> lowestFirst) {
        List<String> folders =
                lowestFirst.stream().map(folder -> root + ".internal." + folder).toList();
        return classes()
                .that()
                .resideInAPackage(root + ".internal..")
                .and()
                .doNotHaveSimpleName("package-info")
                .should(new ArchCondition<>("reach no later folder") {
                    @Override
                    public void check(JavaClass user, ConditionEvents events) {
                        int rank = folders.indexOf(user.getPackageName());
                        Set<JavaClass> reached = new HashSet<>();
                        collect(user, root, reached);
                        List<String> later = reached.stream()
                                .filter(used -> folders.indexOf(used.getPackageName()) > rank)
                                .map(JavaClass::getName)
                                .toList();
                        String fault = rank < 0 ? " lies in no listed folder" : " reaches " + later;
                        events.add(
                                new SimpleConditionEvent(user, rank >= 0 && later.isEmpty(), user.getName() + fault));
                    }
                });
    }

    /** Collects the classes that the user needs, and those that they need unless they are internal. */
    private static void collect(JavaClass user, String root, Set<JavaClass> reached) {
        for (Dependency use : user.getDirectDependenciesFromSelf()) {
            JavaClass used = use.getTargetClass().getBaseComponentType();
            if (reached.add(used)
                    && (used.getPackageName() + ".").startsWith(root + ".")
                    && !used.getPackageName().contains(".internal")) {
                collect(used, root, reached);
            }
        }
    }

    private static ArchCondition<JavaClass> useNoInternalFolderOfAnotherModule() {
        return new ArchCondition<>("use no internal folder of another module") {
            @Override
            public void check(JavaClass user, ConditionEvents events) {
                user.getDirectDependenciesFromSelf().stream()
                        .filter(use -> isForeign(user, use.getTargetClass()))
                        .forEach(use -> events.add(SimpleConditionEvent.violated(use, use.getDescription())));
            }
        };
    }

    private static boolean isForeign(JavaClass user, JavaClass used) {
        String folder = used.getPackageName();
        int internal = folder.indexOf(".internal");
        return internal >= 0
                && folder.startsWith("io.camelredlock.")
                && !(user.getPackageName() + ".").startsWith(folder.substring(0, internal) + ".");
    }

    /** Leaves out test classes, in whichever folder or jar they lie. Stateless. */
    public static final class PublishedClasses implements ImportOption {

        @Override
        public boolean includes(Location location) {
            return !location.contains("/test-classes") && !location.contains("-tests.jar");
        }
    }

    private static DescribedPredicate<JavaClass> exceptionBase() {
        return describe(
                "an exception with subclasses",
                type -> type.isAssignableTo(Throwable.class)
                        && !type.getSubclasses().isEmpty());
    }

    private static DescribedPredicate<JavaAccess<?>> readsAClock() {
        DescribedPredicate<JavaAccess<?>> ofSystem =
                target(nameMatching("nanoTime|currentTimeMillis")).and(targetOwner(belongToAnyOf(System.class)));
        DescribedPredicate<JavaAccess<?>> ofJavaTime =
                target(nameMatching("now|system.*|tick.*")).and(targetOwner(resideInAPackage("java.time")));
        DescribedPredicate<JavaAccess<?>> ofDate = describe(
                "new Date()", access -> access.getTarget().getFullName().equals("java.util.Date.<init>()"));
        // These run on one timer thread that the whole JVM shares, so any library can delay them.
        DescribedPredicate<JavaAccess<?>> ofFutures = target(
                        nameMatching("completeOnTimeout|orTimeout|delayedExecutor"))
                .and(targetOwner(belongToAnyOf(CompletableFuture.class)));
        DescribedPredicate<JavaAccess<?>> ofStopWatch = targetOwner(simpleName("StopWatch"));
        return ofSystem.or(ofJavaTime).or(ofDate).or(ofFutures).or(ofStopWatch).as("reads a clock");
    }

    private static DescribedPredicate<JavaAccess<?>> makesThreads() {
        return describe(
                "makes a thread without a factory from outside, or borrows one of the common pool",
                access -> access.getTarget() instanceof CodeUnitAccessTarget unit && makesThreads(unit));
    }

    private static boolean makesThreads(CodeUnitAccessTarget unit) {
        JavaClass owner = unit.getOwner();
        if (owner.isEquivalentTo(CompletableFuture.class)) {
            return unit.getName().endsWith("Async") && !takes(Executor.class, unit);
        }
        boolean constructs = unit.getName().equals(JavaConstructor.CONSTRUCTOR_NAME)
                && Stream.of(Thread.class, Timer.class, AbstractExecutorService.class)
                        .anyMatch(owner::isAssignableTo);
        return (constructs || owner.isEquivalentTo(Executors.class)) && !takes(ThreadFactory.class, unit);
    }

    private static boolean takes(Class<?> type, CodeUnitAccessTarget unit) {
        return unit.getRawParameterTypes().stream().anyMatch(parameter -> parameter.isEquivalentTo(type));
    }
}
