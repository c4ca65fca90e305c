// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.service;

import io.camelredlock.component.internal.cluster.leader.ClusterViews;
import io.camelredlock.component.internal.cluster.leader.LocalMember;
import io.camelredlock.component.internal.cluster.leader.NamespaceElection;
import java.util.function.Function;

/**
 * Registers the MBeans through which operators inspect and control one cluster service and its namespaces. The
 * factories reach the hidden constructors of public types.
 */
record ServiceMBeans(
        ClusterViews views,
        Function<ClusterViews, Object> serviceMBean,
        Function<NamespaceElection, Object> viewMBean) {

    void registerAll() {
        LocalMember member = views.member();
        member.monitor().registerMBean(serviceMBean.apply(views), "service", member.label());
        views.elections().forEach(this::register);
    }

    void register(NamespaceElection election) {
        LocalMember member = views.member();
        member.monitor()
                .registerMBean(viewMBean.apply(election), "service", member.label(), "namespace", election.namespace());
    }
}
