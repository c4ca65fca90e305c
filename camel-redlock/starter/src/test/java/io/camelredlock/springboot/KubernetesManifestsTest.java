// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static io.camelredlock.manual.production.Manifests.at;
import static io.camelredlock.manual.production.Manifests.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.core.RedlockOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/** The manifests of the section about Kubernetes fit together. */
final class KubernetesManifestsTest {

    private final Map<Object, Object> redis = read("redis.yaml");
    private final Map<Object, Object> application = read("application.yaml");

    @Test
    void theApplicationNamesEachRedisPod() {
        Object service = at(redis, "StatefulSet/spec/serviceName");
        int pods = (int) at(redis, "StatefulSet/spec/replicas");

        assertThat(at(redis, "Service/metadata/name")).isEqualTo(service);
        assertThat(at(application, "Deployment/spec/template/spec/containers/0/env/0"))
                .isEqualTo(Map.of(
                        "name",
                        "CAMEL_CLUSTER_REDLOCK_NODES",
                        "value",
                        IntStream.range(0, pods)
                                .mapToObj(pod -> "redis-" + pod + "." + service + ":6379")
                                .collect(Collectors.joining(","))));
    }

    @Test
    void theStarterReadsEachVariable() {
        Map<String, Object> variables = ((List<?>) at(application, "Deployment/spec/template/spec/containers/0/env"))
                .stream().collect(Collectors.toMap(each -> (String) at(each, "name"), each -> at(each, "value")));
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new SystemEnvironmentPropertySource("systemEnvironment", variables));

        assertThat(SpringOptions.read(environment, "camel.cluster.redlock", RedlockClusterService.class))
                .containsOnlyKeys("nodes", "keyPrefix");
    }

    @Test
    void exchangesHaveTheTimeThatCamelGivesThem() throws IOException {
        try (DefaultCamelContext camel = new DefaultCamelContext()) {
            assertThat((int) at(application, "Deployment/spec/template/spec/terminationGracePeriodSeconds"))
                    .isGreaterThan((int) camel.getShutdownStrategy().getTimeout());
        }
    }

    /** The DNS record and the JVM's cache may each keep a pod's old address for 30 s. */
    @Test
    void aRestartedPodCountsAsReadyOnlyOnceItsVoteDoes() {
        int delay = (int) at(redis, "StatefulSet/spec/template/spec/containers/0/readinessProbe/initialDelaySeconds");

        assertThat(Duration.ofSeconds(delay))
                .isGreaterThan(RedlockOptions.defaults().longestHold().plusSeconds(30 + 30));
        assertThat(at(redis, "Service/spec/publishNotReadyAddresses")).isEqualTo(true);
    }

    @Test
    void marksOutliveTheirPod() {
        Object container = at(redis, "StatefulSet/spec/template/spec/containers/0");
        List<Object> arguments = List.copyOf((List<?>) at(container, "args"));

        assertThat(arguments)
                .containsSequence("--appendonly", "yes")
                .containsSequence("--dir", at(container, "volumeMounts/0/mountPath"));
        assertThat(at(container, "volumeMounts/0/name"))
                .isEqualTo(at(redis, "StatefulSet/spec/volumeClaimTemplates/0/metadata/name"));
    }

    @Test
    void disruptionBudgetsMeetTheirPods() {
        assertThat(at(redis, "PodDisruptionBudget/spec/selector/matchLabels"))
                .isEqualTo(at(redis, "StatefulSet/spec/template/metadata/labels"));
        assertThat(at(application, "PodDisruptionBudget/spec/selector/matchLabels"))
                .isEqualTo(at(application, "Deployment/spec/template/metadata/labels"));
    }

    @Test
    void theShopsDeploymentFitsItsProperties() throws IOException {
        Properties properties = PropertiesLoaderUtils.loadAllProperties("production/application.properties");
        Map<Object, Object> shop = read("shop.yaml");
        Object pod = at(shop, "Deployment/spec/template/spec");
        Object container = at(pod, "containers/0");

        assertThat(List.of("startupProbe", "livenessProbe", "readinessProbe"))
                .map(probe -> at(container, probe + "/httpGet/port").toString())
                .containsOnly(properties.getProperty("management.server.port"));
        assertThat(at(container, "startupProbe/httpGet")).isEqualTo(at(container, "livenessProbe/httpGet"));
        assertThat(properties).containsEntry("inbox", at(container, "volumeMounts/0/mountPath"));
        assertThat(at(container, "volumeMounts/0/name")).isEqualTo(at(pod, "volumes/0/name"));
        assertThat(at(pod, "volumes/0/persistentVolumeClaim/claimName"))
                .isEqualTo(at(shop, "PersistentVolumeClaim/metadata/name"));
    }
}
