// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.interleaving.Interleavings;
import io.camelredlock.interleaving.SteppingClasses;
import java.lang.reflect.Method;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs races on one lease in every order with at most two forced thread switches, or {@code -Dinterleavings=N}. A
 * failure names the order.
 */
@Tag("slow")
class InterleavingTest {

    private static final Logger LOG = LoggerFactory.getLogger(InterleavingTest.class);
    private static final int DEPARTURES = Integer.getInteger("interleavings", 2);

    private static void visit(String scene) {
        long start = System.nanoTime();
        int orders = Interleavings.visit(DEPARTURES, scene(scene));
        LOG.warn(
                "ORDERS scene={} departures={} orders={} ms={}",
                scene,
                DEPARTURES,
                orders,
                (System.nanoTime() - start) / 1_000_000);
        assertThat(orders).as("orders").isGreaterThan(10);
    }

    private static Function<Interleavings, Runnable> scene(String name) {
        try {
            Method scene = new SteppingClasses(LeaseScenes.class)
                    .loadClass(LeaseScenes.class.getName())
                    .getDeclaredMethod(name, Interleavings.class);
            scene.setAccessible(true);
            return threads -> play(scene, threads);
        } catch (ReflectiveOperationException missing) {
            throw new LinkageError("no scene " + name, missing);
        }
    }

    private static Runnable play(Method scene, Interleavings threads) {
        try {
            return (Runnable) scene.invoke(null, threads);
        } catch (ReflectiveOperationException failed) {
            throw new LinkageError("the scene cannot be set up", failed);
        }
    }

    @Test
    void theSearchFindsALostStep() {
        assertThatThrownBy(() -> visit("increments")).hasMessageContaining("increments");
    }

    @Test
    void serialTasksAllRunAndNeverOverlap() {
        visit("serial");
    }

    @Test
    void aLeaseIsReleasedOnceAndNotValidAfterAnyRelease() {
        visit("twoReleases");
    }

    @Test
    void nothingIsExtendedAfterItsRelease() {
        visit("extensionAndRelease");
    }

    @Test
    void anExpiryIsFinalAndReportedOnce() {
        visit("expiryAndExtension");
    }

    @Test
    void aReleaseAndAnExpiryAgreeOnOneReason() {
        visit("expiryAndRelease");
    }

    @Test
    void aRefusalCountsBeforeItsCallerSeesIt() {
        visit("refusalAndTick");
    }

    @Test
    void aCallThatItsCallerGivesUpCountsAtOnce() {
        visit("givingUpAndTick");
    }

    @Test
    void anExpiryCountsBeforeItsHolderSeesIt() {
        visit("expiryAndTick");
    }

    @Test
    void aGiverDoesNotReleaseAHandedOverLease() {
        visit("handoverAndRelease");
    }

    @Test
    void oneOfTwoGetsTheLockAndTheOtherLeavesNothing() {
        visit("twoAcquire");
    }

    @Test
    void aCancelledAcquisitionLeavesNothing() {
        visit("cancelledAcquire");
    }

    @Test
    void aLocalWaiterGetsTheLockNext() {
        visit("queue");
    }
}
