// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.routes;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.util.Map;
import java.util.Objects;
import org.apache.camel.component.kubernetes.KubernetesConfiguration;
import org.apache.camel.component.kubernetes.cluster.KubernetesClusterService;

/**
 * The pods of one group on the API server of {@code .ci/with-kubernetes}, one for each JVM. Camel elects among the
 * ready pods, so this class reports them in place of a kubelet. It reports an end at once, which is the best case for
 * Camel's service.
 */
public final class KubernetesPods implements Platform {

    /** The environment variable with the address of the API server. */
    public static final String URL = "TEST_KUBERNETES_URL";

    private final String group;
    private final KubernetesClient client;

    KubernetesPods(String group) {
        Config config = Config.empty(); // auto-configuration could find the developer's real cluster
        config.setMasterUrl(variable(URL));
        config.setCaCertFile(variable("TEST_KUBERNETES_CERTIFICATE"));
        config.setOauthToken(variable("TEST_KUBERNETES_TOKEN"));
        config.setNamespace("default");
        this.client = new KubernetesClientBuilder().withConfig(config).build();
        this.group = group;
    }

    /** Returns the service for this JVM's pod, with default timings. It closes the client when it stops. */
    KubernetesClusterService clusterService() {
        KubernetesConfiguration configuration = new KubernetesConfiguration();
        configuration.setKubernetesClient(client);
        KubernetesClusterService service = new KubernetesClusterService(configuration);
        service.setMasterUrl(variable(URL));
        service.setKubernetesResourcesNamespace(client.getNamespace());
        service.setKubernetesResourceName(group);
        service.setClusterLabels(labels());
        service.setPodName(podName(ProcessHandle.current().pid()));
        return service;
    }

    @Override
    public void started(long pid) {
        Pod pod = client.resource(new PodBuilder()
                        .withNewMetadata()
                        .withName(podName(pid))
                        .withLabels(labels())
                        .endMetadata()
                        .withNewSpec()
                        .addNewContainer()
                        .withName("member")
                        .withImage("never-pulled")
                        .endContainer()
                        .endSpec()
                        .build())
                .create();
        pod.setStatus(new PodStatusBuilder(pod.getStatus())
                .withPhase("Running")
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .build());
        client.resource(pod).updateStatus();
    }

    @Override
    public void ended(long pid) {
        client.pods().withName(podName(pid)).withGracePeriod(0).delete();
    }

    @Override
    public void close() {
        client.close();
    }

    private Map<String, String> labels() {
        return Map.of("app", group);
    }

    private String podName(long pid) {
        return group + "-" + pid;
    }

    private static String variable(String name) {
        return Objects.requireNonNull(System.getenv(name), name + " is not set. Run this under .ci/with-kubernetes.");
    }
}
