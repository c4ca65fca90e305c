// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.fixture.CamelRelease;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A release of Camel that lacks one of our private fields starts every route but those that need the field. */
@Tag("slow")
@Tag("lengthy")
@Tag("camel-contract")
@ExtendWith(RedisNodesExtension.class)
final class MissingHookIT {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            impl.engine.DefaultUnitOfWork          | synchronizations | folder, leader's folder, parking folder, parking poll
            component.file.GenericFileOnCompletion | absoluteFileName | parking folder, parking poll
            impl.cluster.ClusteredRoutePolicy      | namespace        | policy
            impl.cluster.ClusteredRoutePolicy      | this$0           | policy
            """)
    void onlyTheRoutesThatNeedTheFieldAreRefused(String owner, String field, String refused, RedisNodes nodes)
            throws Exception {
        Map<String, String> refusals = refusalsWithout(owner, field, nodes);

        assertThat(refusals).containsOnlyKeys(refused.split(", "));
        assertThat(refusals.values()).allSatisfy(text -> assertThat(text).contains(field, owner, "supported release"));
    }

    @Test
    void aPolicyWhoseThreadIsHiddenIsRefused(RedisNodes nodes) throws Exception {
        assumeTrue(CamelRelease.isAtLeast("4.23"), "it has no thread");

        assertThat(refusalsWithout("impl.cluster.ClusteredRoutePolicy", "leadershipExecutor", nodes))
                .containsOnlyKeys("policy");
    }

    @SuppressWarnings("unchecked")
    private Map<String, String> refusalsWithout(String owner, String field, RedisNodes nodes) throws Exception {
        ClassLoader release = new RenamedField("org.apache.camel." + owner, field);
        Object applications = release.loadClass(Applications.class.getName())
                .getConstructor(String.class, Path.class)
                .newInstance(nodes.addresses(), folder);
        FutureTask<Map<String, String>> starts = new FutureTask<>((Callable<Map<String, String>>) applications);
        Thread thread = new Thread(starts, "applications");
        thread.setContextClassLoader(release);
        thread.start();
        return starts.get();
    }

    /** Starts a context for each kind of route, and returns why some have not started. */
    public record Applications(String nodes, Path folder) implements Callable<Map<String, String>> {

        @Override
        public Map<String, String> call() throws Exception {
            String files = "file:" + folder;
            String parking = files + "?moveFailed=bad";
            Map<String, LambdaRouteBuilder> kinds = Map.of(
                    "lock", r -> r.from("direct:in").to("redlock:order"),
                    "folder", r -> r.from(files).to("redlock:order"),
                    "parking folder without a lock", r -> r.from(parking).log("done"),
                    "parking folder", r -> r.from(parking).to("redlock:order"),
                    "parking poll", r -> r.from("direct:in").to("redlock:order").pollEnrich(parking, 0),
                    "leader's queue", r -> r.from("master:orders:seda:in").log("done"),
                    "leader's folder", r -> r.from("master:orders:" + files).log("done"),
                    "policy",
                            r -> r.from("seda:in")
                                    .routePolicy(ClusteredRoutePolicy.forNamespace("orders"))
                                    .log("done"));
            Map<String, String> refusals = new TreeMap<>();
            for (Map.Entry<String, LambdaRouteBuilder> kind : kinds.entrySet()) {
                try (CamelContext context = contextWith(kind.getValue())) {
                    context.start();
                } catch (RuntimeException refused) {
                    refusals.put(kind.getKey(), textOf(refused));
                }
            }
            return refusals;
        }

        private CamelContext contextWith(LambdaRouteBuilder route) throws Exception {
            DefaultCamelContext context = new DefaultCamelContext(false);
            context.setApplicationContextClassLoader(getClass().getClassLoader());
            context.disableJMX();
            context.build();
            RedlockClusterService service = new RedlockClusterService();
            service.setNodes(nodes);
            service.setKeyPrefix("redlock:");
            context.addService(service);
            RouteBuilder.addRoutes(context, route);
            return context;
        }

        private static String textOf(Throwable failure) {
            return failure + (failure.getCause() == null ? "" : " " + textOf(failure.getCause()));
        }
    }
}
