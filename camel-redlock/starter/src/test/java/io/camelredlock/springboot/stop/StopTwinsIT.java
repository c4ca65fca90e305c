// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.stop;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.harness.Samples;
import io.camelredlock.springboot.stop.StopCase.Place;
import io.camelredlock.springboot.stop.StopCase.Stop;
import io.camelredlock.springboot.stop.StopCase.Way;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * A stop of Camel or Spring finishes the same work with locks as without. {@code -Dstops.only='ASYNC.*'} picks cases.
 */
@Tag("slow")
@Tag("matrix")
final class StopTwinsIT {

    private static final String ONLY = System.getProperty("stops.only");

    @TestFactory
    Stream<DynamicTest> locksChangeOnlyWhatTheManualLists(@TempDir Path folder) {
        StopTwins twins = new StopTwins(folder);
        Stream<StopCase> cases = ONLY == null
                ? Samples.of(StopCase.inThisJvm(), 3).stream()
                : StopCase.inThisJvm().stream()
                        .filter(played -> played.toString().matches(ONLY));
        return Stream.concat(
                cases.map(played -> dynamicTest(played.toString(), () -> twins.compare(played))),
                Stream.of(dynamicTest("the manual lists each difference", twins::checkManual))
                        .filter(check -> Samples.LONG && ONLY == null));
    }

    @Test
    void anEngineThatClosesTooEarlyIsFound(@TempDir Path folder) {
        StopCase played = new StopCase(Place.OWN_THREAD, List.of(Way.ACQUIRE), Stop.SPRING);

        assertThatThrownBy(() -> new StopTwins(folder)
                        .compare(played, spring -> spring.getBean(Redlock.class).close()))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(
                        "ACQUIRE is free: [true] became [false]",
                        "ACQUIRE second: [finished] became [RedlockClosedException]");
    }

    /** The manual allows this case to refuse its second call, but only with {@code RedlockClosedException}. */
    @Test
    void anotherExceptionIsNotTakenForARefusal(@TempDir Path folder) {
        StopCase played = new StopCase(Place.OWN_THREAD, List.of(Way.USE), Stop.CAMEL);
        Runnable brokenCast = () -> {
            throw new ClassCastException();
        };

        assertThatThrownBy(() -> new StopTwins(folder)
                        .compare(played, spring -> spring.getBean(Workshop.Jobs.class).beforeLock = brokenCast))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("USE second: [finished] became [cut off, or failed otherwise]");
    }
}
