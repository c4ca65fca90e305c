// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.fitness;

import io.camelredlock.component.internal.cluster.drain.MasterDelegate;
import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.OptionalLibraries;
import io.camelredlock.component.internal.support.camel.PrivateFields;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import java.util.List;
import java.util.concurrent.Future;
import org.apache.camel.Route;
import org.apache.camel.StatefulService;
import org.apache.camel.component.jms.JmsConsumer;
import org.apache.camel.health.HealthCheck;
import org.apache.camel.health.HealthCheckAware;
import org.apache.camel.spi.RouteError;
import org.apache.camel.support.DefaultScheduledPollConsumerScheduler;
import org.apache.camel.support.ScheduledPollConsumer;
import org.apache.camel.support.ScheduledPollConsumerHealthCheck;
import org.jspecify.annotations.Nullable;
import org.springframework.jms.listener.DefaultMessageListenerContainer;

/**
 * Reads from Camel why a consumer gets nothing from its source, so that {@link ConsumerWatch} can tell a broken
 * consumer from one whose source is empty. Each method returns null if it finds no sign, or cannot read the state. They
 * run the application's code, and so may block.
 */
final class FailureSigns {

    /** A problem, in words for operators, and the exception if Camel has kept one. */
    record Sign(String problem, @Nullable Throwable error) {}

    private static final boolean HAS_JMS = OptionalLibraries.has("org.apache.camel.component.jms.JmsConsumer");

    private FailureSigns() {}

    /**
     * Returns the sign of a consumer that has failed to start. A ClusteredRoutePolicy leaves its route stopped after
     * that, with the error. Camel forgets the error at a wanted stop.
     */
    static @Nullable Sign ofStart(Route route) {
        Throwable failure = null;
        RouteError last = route.getLastError();
        if (RouteNamespaces.isMaster(route)) {
            failure = MasterDelegate.of(route).map(MasterDelegate::startFailure).orElse(null);
        } else if (last != null && last.getPhase() == RouteError.Phase.START && RouteNamespaces.startsByItself(route)) {
            failure = last.getException();
        }
        return failure == null ? null : new Sign("its consumer does not start", failure);
    }

    /**
     * Returns the sign of a started consumer that may not run. Camel 4.24 leaves it so after a VirtualMachineError,
     * until its route starts again.
     */
    static @Nullable Sign ofFatalError(Object consumer) {
        return consumer instanceof StatefulService known && !known.isRunAllowed() && known.isStarted()
                ? new Sign("Camel has stopped its consumer for an Error, which the log names", null)
                : null;
    }

    /**
     * Returns the sign of a poller that an Error has ended. Only its task shows that, because the consumer and its
     * scheduler both stay "started".
     */
    static @Nullable Sign ofEndedPolling(ScheduledPollConsumer poller) {
        if (poller.getScheduler() instanceof DefaultScheduledPollConsumerScheduler scheduler
                && PrivateFields.read(scheduler, "futures", List.class) instanceof List<?> tasks) {
            Throwable error = null;
            for (Object task : tasks.toArray()) { // a copy, because a stop empties the list
                error = task instanceof Future<?> run ? errorOf(run) : null;
                if (error == null) {
                    return null; // one of several concurrent tasks still polls
                }
            }
            return error == null ? null : new Sign("an Error has ended its polling", error);
        }
        return null;
    }

    private static @Nullable Throwable errorOf(Future<?> task) {
        return task.state() == Future.State.FAILED ? task.exceptionNow() : null;
    }

    /**
     * Returns the sign of a failed login to an FTP or SFTP server. By default the consumer drops that exception, and
     * Camel counts the poll as a good one.
     */
    static @Nullable Sign ofLogin(ScheduledPollConsumer poller) {
        return EndpointInspector.isOf(poller.getEndpoint(), "file.remote")
                        && Boolean.TRUE.equals(PrivateFields.read(poller, "loggedInWarning", boolean.class))
                ? new Sign("it cannot connect or log in to its server", null)
                : null;
    }

    /**
     * Returns the sign of a failed poll. Only a health check may read the error, so this creates one: the application
     * may have turned Camel's off.
     */
    static @Nullable Sign ofLastPoll(ScheduledPollConsumer poller) {
        if (poller.getErrorCounter() == 0) {
            return null;
        }
        return new ScheduledPollConsumerHealthCheck(poller, "redlock")
                .call()
                .getError()
                .map(error -> new Sign("its last poll failed", error))
                .orElse(null);
    }

    static @Nullable Sign ofBroker(Object consumer) {
        return HAS_JMS && Jms.isReconnecting(consumer) ? new Sign("it cannot connect to its JMS broker", null) : null;
    }

    /**
     * Returns the sign of a consumer whose own health check is DOWN. It leaves out Camel's check of a polling consumer,
     * which is also DOWN until the first poll.
     */
    static @Nullable Sign ofHealthCheck(Object consumer) {
        HealthCheck check = consumer instanceof HealthCheckAware aware ? aware.getHealthCheck() : null;
        if (check == null || check instanceof ScheduledPollConsumerHealthCheck) {
            return null;
        }
        HealthCheck.Result result = check.call();
        String message = result.getMessage().map(text -> " (" + text + ")").orElse("");
        return result.getState() == HealthCheck.State.DOWN
                ? new Sign(
                        "the health check of its consumer is DOWN" + message,
                        result.getError().orElse(null))
                : null;
    }

    /** A separate class, so that it is loaded only if camel-jms is present. */
    private static final class Jms {

        static boolean isReconnecting(Object consumer) {
            try {
                return consumer instanceof JmsConsumer jms
                        && jms.getListenerContainer() instanceof DefaultMessageListenerContainer container
                        && container.isRecovering();
            } catch (Exception unreadable) {
                return false;
            }
        }
    }
}
