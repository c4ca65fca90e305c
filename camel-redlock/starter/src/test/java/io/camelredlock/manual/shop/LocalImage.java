// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual.shop;

import io.camelredlock.testkit.FreePorts;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;

/**
 * The engine of {@code .ci/docker-engine} can neither pull images nor map ports. There, this replaces the sample's
 * container by one of the local image on the host's network. On any other engine the sample runs unchanged.
 */
final class LocalImage implements BeanPostProcessor, PriorityOrdered {

    private static final String IMAGE = "camel-redlock/redis:7.0.15";

    static boolean hasEngine() {
        return DockerClientFactory.instance().isDockerAvailable();
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        return bean instanceof GenericContainer<?> && hasImage() ? new OnHostNetwork(FreePorts.next()) : bean;
    }

    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }

    private static boolean hasImage() {
        return !DockerClientFactory.lazyClient()
                .listImagesCmd()
                .withReferenceFilter(IMAGE)
                .exec()
                .isEmpty();
    }

    private static final class OnHostNetwork extends GenericContainer<OnHostNetwork> {

        private final int port;

        OnHostNetwork(int port) {
            super(IMAGE);
            this.port = port;
            withNetworkMode("host");
            withCommand("redis-server", "--bind", "127.0.0.1", "--port", Integer.toString(port));
            waitingFor(Wait.forLogMessage(".*Ready to accept connections.*", 1));
        }

        @Override
        public Integer getMappedPort(int exposed) {
            return port;
        }
    }
}
