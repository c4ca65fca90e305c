// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.switching;

import io.camelredlock.benchmarks.routes.RouteMember;
import io.camelredlock.benchmarks.routes.RouteMember.Service;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.cluster.CamelClusterService;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.main.BaseMainSupport;
import org.apache.camel.main.Main;
import org.apache.camel.main.MainListenerSupport;

/** A Camel Main application that imports the files of a folder, in each release of src-docs/guides/switching.md. */
final class InboxMember extends RouteBuilder {

    static final String READY = "ready";

    /** How the old release keeps its route to one member. */
    enum Style {
        MASTER,
        POLICY
    }

    private final Release release = Release.valueOf(System.getProperty("release"));
    private final Style style = Style.valueOf(System.getProperty("style"));
    private final ReportingImporter importer = new ReportingImporter();

    public static void main(String[] arguments) throws Exception {
        new InboxMember().run();
    }

    private void run() throws Exception {
        Main main = new Main();
        if (release != Release.NEW) {
            main.bind(
                    "oldService",
                    RouteMember.create(Service.valueOf(System.getProperty("service")), System.getProperty("address")));
        }
        if (release != Release.OLD) {
            main.addInitialProperty("camel.cluster.redlock.nodes", System.getProperty("redis"));
            main.addInitialProperty("camel.cluster.redlock.key-prefix", "redlock:");
        }
        if (release == Release.NESTED) {
            main.configure().addConfiguration(TwoMasters.class);
        }
        main.addInitialProperty("inbox", System.getProperty("folder") + "?pollStrategy=#importer");
        main.bind("importer", importer);
        main.configure().addRoutesBuilder(this);
        main.addMainListener(new MainListenerSupport() {
            @Override
            public void afterStart(BaseMainSupport started) {
                System.out.println(READY);
            }
        });
        main.run();
    }

    @Override
    public void configure() throws Exception {
        if (style == Style.POLICY && release != Release.NEW) {
            configurePolicy(getContext().getRegistry().lookupByNameAndType("oldService", CamelClusterService.class));
        } else if (release == Release.NESTED) {
            from("old-master:orders:master:orders:file:{{inbox}}").to("bean:importer");
        } else {
            from("master:orders:file:{{inbox}}").to("bean:importer");
        }
        // In a step of its own, so that an exchange that a stop cuts off does not count.
        getRouteCollection().getRoutes().get(0).process(importer::reportImport);
    }

    private void configurePolicy(CamelClusterService oldService) throws Exception {
        if (release == Release.NESTED) {
            from("master:orders:file:{{inbox}}")
                    .routePolicy(ClusteredRoutePolicy.forNamespace(oldService, "orders"))
                    .to("bean:importer");
        } else {
            from("file:{{inbox}}")
                    .routePolicy(ClusteredRoutePolicy.forNamespace("orders"))
                    .to("bean:importer");
        }
    }
}
