// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.switching;

import io.camelredlock.component.RedlockClusterService;
import org.apache.camel.BindToRegistry;
import org.apache.camel.CamelConfiguration;
import org.apache.camel.component.master.MasterComponent;

/** The manual's configuration of the nested release on Camel Main. */
public class TwoMasters implements CamelConfiguration {

    @BindToRegistry("old-master")
    public MasterComponent oldMaster() {
        return masterOn(false);
    }

    @BindToRegistry("master")
    public MasterComponent master() {
        return masterOn(true);
    }

    private static MasterComponent masterOn(boolean redlock) {
        MasterComponent master = new MasterComponent();
        master.setServiceSelector(services -> services.stream()
                .filter(service -> (service instanceof RedlockClusterService) == redlock)
                .findFirst());
        return master;
    }
}
