// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameContaining;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.camelredlock.core.AbortSignal;
import io.camelredlock.core.HouseRules;
import io.camelredlock.core.Lease;
import java.util.List;
import java.util.stream.Stream;
import org.apache.camel.Navigate;
import org.apache.camel.Route;
import org.apache.camel.spi.GeneratedPropertyConfigurer;
import org.apache.camel.spi.Metadata;

/** Includes core and jedis, because some rules span all three modules. */
@AnalyzeClasses(
        packages = {"io.camelredlock.core", "io.camelredlock.jedis", "io.camelredlock.component"},
        importOptions = HouseRules.PublishedClasses.class)
@ArchTag("lint")
final class ArchitectureTest {

    @ArchTest
    static final ArchTests HOUSE_RULES_HOLD = ArchTests.in(HouseRules.class);

    @ArchTest
    static final ArchRule MODULES_FORM_NO_CYCLE =
            slices().matching("io.camelredlock.(*)..").should().beFreeOfCycles().allowEmptyShould(true);

    @ArchTest
    static final ArchRule ONLY_JEDIS_TOUCHES_THE_CLIENT = noClasses()
            .that()
            .resideOutsideOfPackage("io.camelredlock.jedis..")
            .should()
            .dependOnClassesThat(
                    resideInAPackage("redis.clients..").and(not(simpleNameContaining("RedisCredentials"))));

    private static final List<String> LOWEST_FIRST = Stream.of(
                    wing("support", "options", "camel", "engine", "routes"),
                    wing("admin", "findings", "monitor"),
                    wing("cluster", "balance", "drain", "fitness", "master", "leader", "events", "service", "operate"),
                    wing(
                            "exchange",
                            "transaction",
                            "completion",
                            "copies",
                            "activity",
                            "hold",
                            "work",
                            "source",
                            "guards",
                            "outage",
                            "steps"),
                    wing("lock", "common", "waits", "operations", "schedule", "repository"),
                    Stream.of("setup"))
            .flatMap(folders -> folders)
            .toList();

    @ArchTest
    static final ArchRule FOLDERS_DEPEND_ONE_WAY =
            HouseRules.foldersDependOneWay("io.camelredlock.component", LOWEST_FIRST);

    @ArchTest
    static final ArchRule NO_DETOUR_LEADS_UPWARDS =
            HouseRules.rootLeadsToNoLaterFolder("io.camelredlock.component", LOWEST_FIRST);

    private static final DescribedPredicate<JavaAccess<?>> WALKS_A_ROUTE = DescribedPredicate.describe(
            "it lists the steps or the definitions of routes",
            access -> access.getTargetOwner().getPackageName().startsWith("org.apache.camel")
                    && (access.getName()
                                    .matches(
                                            "getOutputs.*|getChildren|get\\w+Clauses|.*TypeInOutputs|getRouteDefinitions?|navigate")
                            || (access.getName().equals("next")
                                    && access.getTargetOwner().isAssignableTo(Navigate.class))
                            || (access.getName().equals("filter")
                                    && access.getTargetOwner().isAssignableTo(Route.class))));

    @ArchTest
    static final ArchRule ONLY_OUTLINES_WALK_ROUTES = noClasses()
            .that()
            .resideOutsideOfPackage("..internal.support.routes")
            .should()
            .accessTargetWhere(WALKS_A_ROUTE);

    @ArchTest
    static final ArchRule THAT_RULE_RECOGNISES_A_WALK =
            classes().that().haveSimpleName("RouteReader").should().accessTargetWhere(WALKS_A_ROUTE);

    private static final DescribedPredicate<JavaAccess<?>> ENDS_A_DOUBT = DescribedPredicate.describe(
            "it is a getter or listener for users, which ends a doubt; LeaseWatch has the same answers",
            access -> (access.getTargetOwner().isAssignableTo(Lease.class)
                            || access.getTargetOwner().isAssignableTo(AbortSignal.class))
                    && access.getName().matches("isValid|loss|remaining|addListener|isAborted|cause|onAbort"));

    @ArchTest
    static final ArchRule ROUTES_LEAVE_A_DOUBT_ALONE = noClasses()
            .that()
            .resideInAPackage("io.camelredlock.component..")
            .should()
            .accessTargetWhere(ENDS_A_DOUBT);

    @ArchTest
    static final ArchRule THAT_RULE_RECOGNISES_A_GETTER =
            classes().that().haveSimpleName("ForeignLeaseWatch").should().accessTargetWhere(ENDS_A_DOUBT);

    /** Camel generates the configurers, and each names the class whose options it sets. */
    @ArchTest
    static final ArchRule NO_RING = classes()
            .that()
            .resideInAPackage("io.camelredlock.component..")
            .and(not(
                    resideInAPackage("io.camelredlock.component").and(assignableTo(GeneratedPropertyConfigurer.class))))
            .should(HouseRules.formNoRing());

    @ArchTest
    static final ArchRule HEADER_CONSTANTS_ARE_OURS_AND_DOCUMENTED = fields().that()
            .areDeclaredInClassesThat()
            .haveSimpleName("RedlockConstants")
            .and()
            .arePublic()
            .should(startWith("CamelRedlock"))
            .andShould()
            .beAnnotatedWith(Metadata.class)
            .allowEmptyShould(true);

    private static Stream<String> wing(String name, String... folders) {
        return Stream.of(folders).map(folder -> name + "." + folder);
    }

    private static ArchCondition<JavaField> startWith(String prefix) {
        return new ArchCondition<>("start with " + prefix) {
            @Override
            public void check(JavaField constant, ConditionEvents events) {
                String value = String.valueOf(valueOf(constant));
                boolean starts = value.startsWith(prefix);
                events.add(new SimpleConditionEvent(constant, starts, constant.getFullName() + " is " + value));
            }
        };
    }

    private static Object valueOf(JavaField constant) {
        try {
            return constant.reflect().get(null);
        } catch (IllegalAccessException hidden) {
            throw new AssertionError(constant.getFullName() + " cannot be read", hidden);
        }
    }
}
