// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import io.camelredlock.core.HouseRules;
import java.util.List;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.util.Pool;

@AnalyzeClasses(packages = "io.camelredlock.jedis", importOptions = HouseRules.PublishedClasses.class)
@ArchTag("lint")
final class ArchitectureTest {

    private static final String ROOT = "io.camelredlock.jedis";
    private static final List<String> LOWEST_FIRST =
            List.of("options", "connection", "topology", "script", "data", "node");

    @ArchTest
    static final ArchTests HOUSE_RULES_HOLD = ArchTests.in(HouseRules.class);

    @ArchTest
    static final ArchRule CLASSES_ARE_FINAL = HouseRules.CLASSES_ARE_FINAL_UNLESS_MEANT_AS_A_BASE;

    @ArchTest
    static final ArchRule FOLDERS_DEPEND_ONE_WAY = HouseRules.foldersDependOneWay(ROOT, LOWEST_FIRST);

    @ArchTest
    static final ArchRule NO_DETOUR_LEADS_UPWARDS = HouseRules.rootLeadsToNoLaterFolder(ROOT, LOWEST_FIRST);

    @ArchTest
    static final ArchRule CLASSES_FORM_NO_RING = classes().should(HouseRules.formNoRing());

    /** The starter excludes commons-pool2, which these classes of Jedis need. */
    @ArchTest
    static final ArchRule NO_POOL_IS_NEEDED = noClasses()
            .should()
            .dependOnClassesThat(assignableTo(UnifiedJedis.class).or(assignableTo(Pool.class)));

    @ArchTest
    static final ArchRule JEDIS_KNOWS_NO_CAMEL = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "javax.net..",
                    "org.slf4j..",
                    "org.jspecify..",
                    "redis.clients..",
                    "org.crac..",
                    "io.camelredlock.core..",
                    "io.camelredlock.jedis..");
}
