// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import io.camelredlock.component.internal.admin.findings.OurClusterService;
import java.util.Map;
import org.apache.camel.SSLContextParametersAware;
import org.apache.camel.StatefulService;
import org.apache.camel.cluster.CamelClusterService;

/**
 * The cluster service and its options, as the classes of this package need it. The public {@code RedlockClusterService}
 * implements it, so that they need not depend on that class, which depends on them.
 */
public interface ServiceSettings
        extends CamelClusterService, StatefulService, SSLContextParametersAware, OurClusterService {

    String getHealthCheckMode();

    long getResignWhenIdle();

    long getResignWhenFailing();

    boolean isBalance();

    int getWeight();

    Map<String, String> getPartitions();

    boolean isClusterActions();
}
