// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.camelredlock.core.HouseRules;
import io.camelredlock.core.RedlockOptions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** It uses plain tests, because this module also runs on JUnit 6, for which ArchUnit's engine was not made. */
@Tag("lint")
final class StarterArchitectureTest {

    private static final String ROOT = "io.camelredlock.springboot";
    private static final List<String> LOWEST_FIRST = List.of("engine", "job", "lock");
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new HouseRules.PublishedClasses())
            .importPackages(ROOT);

    @Test
    void foldersDependOneWay() {
        HouseRules.foldersDependOneWay(ROOT, LOWEST_FIRST).check(CLASSES);
    }

    @Test
    void noDetourLeadsUpwards() {
        HouseRules.rootLeadsToNoLaterFolder(ROOT, LOWEST_FIRST).check(CLASSES);
    }

    @Test
    void bookkeepingEndsNoDoubt() {
        HouseRules.ONLY_A_GETTER_ASKS_A_GETTER.check(CLASSES);
    }

    @Test
    void classesFormNoRing() {
        classes().should(HouseRules.formNoRing()).check(CLASSES);
    }

    /** The default options look up the name of the host, so a slow name service would hold up each locked call. */
    @Test
    void noCallBuildsTheDefaultOptions() {
        noClasses().should().callMethod(RedlockOptions.class, "defaults").check(CLASSES);
    }

    /**
     * The starter reads an option and joins a transaction as the component does, so that each means the same
     * everywhere.
     */
    @Test
    void otherModulesShowOnlyTheirOptionsAndTransactions() {
        noClasses()
                .should()
                .dependOnClassesThat(resideInAPackage("io.camelredlock..internal..")
                        .and(not(resideInAnyPackage(
                                ROOT + "..",
                                "io.camelredlock.component.internal.support.options",
                                "io.camelredlock.component.internal.exchange.transaction"))))
                .check(CLASSES);
    }
}
