// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;

@AnalyzeClasses(packages = "io.camelredlock.core", importOptions = HouseRules.PublishedClasses.class)
@ArchTag("lint")
final class ArchitectureTest {

    private static final String ROOT = "io.camelredlock.core";
    private static final List<String> LOWEST_FIRST = List.of(
            "concurrent",
            "time",
            "config",
            "listener",
            "takeover",
            "round",
            "mark",
            "pause",
            "roll",
            "lease",
            "acquire",
            "hold",
            "election",
            "admin");

    @ArchTest
    static final ArchTests HOUSE_RULES_HOLD = ArchTests.in(HouseRules.class);

    @ArchTest
    static final ArchRule CLASSES_ARE_FINAL = HouseRules.CLASSES_ARE_FINAL_UNLESS_MEANT_AS_A_BASE;

    @ArchTest
    static final ArchRule BOOKKEEPING_ENDS_NO_DOUBT = HouseRules.ONLY_A_GETTER_ASKS_A_GETTER;

    @ArchTest
    static final ArchRule FOLDERS_DEPEND_ONE_WAY = HouseRules.foldersDependOneWay(ROOT, LOWEST_FIRST);

    @ArchTest
    static final ArchRule NO_DETOUR_LEADS_UPWARDS = HouseRules.rootLeadsToNoLaterFolder(ROOT, LOWEST_FIRST);

    /** The root package, which has the users' types and wires all, is no layer. */
    @ArchTest
    static final ArchRule NO_PACKAGE_USES_A_HIGHER_ONE = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("spi")
            .definedBy("..core.spi")
            .layer("integration")
            .definedBy("..core.integration")
            .layer("internal")
            .definedBy("..core.internal..")
            .layer("services")
            .definedBy("..core.services")
            .whereLayer("spi")
            .mayNotAccessAnyLayer()
            .whereLayer("integration")
            .mayOnlyAccessLayers("spi")
            .whereLayer("internal")
            .mayOnlyAccessLayers("spi", "integration");

    @ArchTest
    static final ArchRule THE_ENGINE_USES_NO_RECIPE = classes()
            .that()
            .resideInAPackage("..recipes")
            .should()
            .onlyHaveDependentClassesThat()
            .resideInAPackage("..recipes");

    @ArchTest
    static final ArchRule CORE_NEEDS_ONLY_THE_JDK_AND_A_LOGGER = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("java..", "org.slf4j..", "org.jspecify..", "io.camelredlock.core..");

    @ArchTest
    static final ArchRule CLASSES_FORM_NO_RING = classes().should(HouseRules.formNoRing());
}
