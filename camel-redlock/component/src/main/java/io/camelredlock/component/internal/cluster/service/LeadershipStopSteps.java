// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.service;

import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.cluster.balance.Balancer;
import io.camelredlock.component.internal.cluster.leader.LocalMember;
import io.camelredlock.component.internal.cluster.leader.NamespaceElection;
import io.camelredlock.component.internal.support.engine.CallAwaitedAtStop;
import io.camelredlock.component.internal.support.engine.GracefulStop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands over the namespaces of one member in the steps of a {@link GracefulStop}: it steps down, tells the listeners,
 * and releases the leases. So another member can lead as soon as the work has ended, and need not wait for the leases
 * to expire.
 */
record LeadershipStopSteps(CamelContext context, LocalMember member, Collection<NamespaceElection> elections)
        implements GracefulStop.Leaderships {

    private static final Logger LOG = LoggerFactory.getLogger(LeadershipStopSteps.class);
    private static final int NAMED_IN_LOG = 10;
    private static final Duration SILENT_DRAIN = Duration.ofSeconds(1);

    @Override
    public List<CallAwaitedAtStop> stepDown() {
        List<NamespaceElection> withEventRoutes = new ArrayList<>();
        for (NamespaceElection election : elections) {
            if (election.listeners().holdRoutesBack()) {
                withEventRoutes.add(election);
            }
        }
        if (!member.isLeaving()) {
            member.beginLeaving();
            member.engine().schedule(SILENT_DRAIN, this::logDrain);
        }
        // List the running calls before the drains begin, because the calls that those make must not delay the stop of
        // other routes.
        List<CallAwaitedAtStop> calls = new ArrayList<>(member.listenerCalls().underWay(context));
        elections.forEach(NamespaceElection::followContext);
        member.balancer().ifPresent(Balancer::wake);
        calls.addAll(LossAfterWork.tellAll(withEventRoutes, member));
        member.listenerCalls().awaitPolicies();
        elections.stream()
                .flatMap(election -> election.listeners().busyPolicies())
                .forEach(calls::add);
        return calls;
    }

    @Override
    public List<CallAwaitedAtStop> tellListeners() {
        elections.forEach(NamespaceElection::stopWaitingForWork);
        return led().flatMap(election -> election.listeners().ofApplication()).toList();
    }

    @Override
    public void release() {
        led().filter(election -> election.listeners().ofApplication().anyMatch(CallAwaitedAtStop::holdsStopUp))
                .forEach(NamespaceElection::abandon);
        elections.forEach(NamespaceElection::concludeDrain);
    }

    private Stream<NamespaceElection> led() {
        return elections.stream().filter(election -> election.fencingToken().isPresent());
    }

    private void logDrain() {
        List<String> led = led().map(election -> SafeText.line(election.namespace()))
                .sorted()
                .toList();
        if (!led.isEmpty()) {
            LOG.info(
                    "Stopping. This member drains the running exchanges of {} and then hands the leadership over",
                    led.size() > NAMED_IN_LOG ? led.size() + " namespaces" : led);
        }
    }
}
