// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitCallTarget;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import io.camelredlock.core.HouseRules;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Quarkus runs static initializers while it builds a native executable. So they must not take a random seed, a time, a
 * thread, a file, a socket or a setting from the machine.
 */
@AnalyzeClasses(
        packages = {"io.camelredlock.core", "io.camelredlock.jedis", "io.camelredlock.component"},
        importOptions = HouseRules.PublishedClasses.class)
@ArchTag("lint")
final class NativeImageTest {

    private static final Pattern OF_THE_MACHINE = Pattern.compile(String.join(
            "|",
            "java\\.[\\w.]*(Random|Executor|Executors|ForkJoinPool|Timer|Cleaner|Clock|ZoneId|TimeZone|ManagementFactory)\\.",
            "java\\.lang\\.(Thread|Runtime|ProcessHandle)\\.",
            "java\\.lang\\.System\\.(nanoTime|currentTimeMillis|getenv|getPropert)",
            "java\\.lang\\.(Boolean\\.getBoolean|Integer\\.getInteger|Long\\.getLong)",
            "java\\.(time\\.\\w+\\.now|util\\.UUID\\.randomUUID)",
            "java\\.(io\\.\\w*File|nio\\.(file|channels)\\.|net\\.(Inet|\\w*Socket))",
            "javax\\.net\\."));

    @ArchTest
    static void staticInitializersTakeNothingFromTheMachine(JavaClasses classes) {
        assertThat(forbiddenCalls(classes)).isEmpty();
    }

    @ArchTest
    static void theCheckFollowsCalls(JavaClasses unused) {
        assertThat(forbiddenCalls(new ClassFileImporter().importClasses(Seeded.class)))
                .anyMatch(call -> call.contains("SecureRandom.<init>"));
    }

    private static List<String> forbiddenCalls(JavaClasses classes) {
        Deque<JavaCodeUnit> open = new ArrayDeque<>();
        classes.forEach(type -> type.getStaticInitializer().ifPresent(open::add));
        Set<JavaCodeUnit> seen = new HashSet<>();
        List<String> found = new ArrayList<>();
        while (!open.isEmpty()) {
            for (JavaCall<?> call : open.remove().getCallsFromSelf()) {
                CodeUnitCallTarget target = call.getTarget();
                if (call.isDeclaredInLambda()) {
                    continue;
                }
                if (OF_THE_MACHINE.matcher(target.getFullName()).lookingAt()) {
                    found.add(call.getDescription());
                } else if (classes.contain(target.getOwner().getName())) {
                    target.resolveMember().filter(seen::add).ifPresent(open::add);
                }
            }
        }
        return found;
    }

    static final class Seeded {

        static final long SEED = seed();

        private Seeded() {}

        private static long seed() {
            return new SecureRandom().nextLong();
        }
    }
}
