// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConfiguration;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.apache.camel.CamelContext;
import org.apache.camel.spring.boot.CamelAutoConfiguration;
import org.apache.camel.support.jsse.SSLContextParameters;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The properties of the component under Spring Boot. */
final class RedlockComponentAutoConfigurationTest {

    private static final String PREFIX = "camel.component.redlock.";

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(RedlockComponentAutoConfiguration.class, CamelAutoConfiguration.class));

    /** A port on which nothing listens. */
    @AutoClose
    private final Socket reserved = new Socket();

    @Test
    void nodesMayBeAList() {
        application
                .withPropertyValues(
                        PREFIX + "nodes[0]=r1:6379", PREFIX + "nodes[1]=r2:6379", PREFIX + "key-prefix=shop:")
                .run(context -> assertThat(context.getBean(CamelContext.class)
                                .getComponent("redlock", RedlockComponent.class)
                                .getConfiguration()
                                .getNodes())
                        .isEqualTo("r1:6379,r2:6379"));
    }

    @Test
    void emptyHealthCheckModeIsUnset() {
        application
                .withPropertyValues(PREFIX + "preset=", PREFIX + "health-check-mode=")
                .run(context -> assertThat(context.getBean(CamelContext.class)
                                .getComponent("redlock", RedlockComponent.class)
                                .getConfiguration()
                                .getHealthCheckMode())
                        .isEqualTo("startup"));
    }

    @Test
    void looksUpBeansByName() throws IOException {
        reserved.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes("127.0.0.1:" + reserved.getLocalPort());
        service.setKeyPrefix("redlock:");
        SSLContextParameters tls = new SSLContextParameters();
        application
                .withBean("mine", RedlockClusterService.class, () -> service)
                .withBean("tls", SSLContextParameters.class, () -> tls)
                .withPropertyValues(PREFIX + "cluster-service=#mine", PREFIX + "ssl-context-parameters=#tls")
                .run(context -> {
                    RedlockComponent component =
                            context.getBean(CamelContext.class).getComponent("redlock", RedlockComponent.class);
                    assertThat(component.getClusterService()).isSameAs(service);
                    assertThat(component.getConfiguration().getSslContextParameters())
                            .isSameAs(tls);
                });
    }

    @Test
    void keepsTheComponentsDefaults() {
        application
                .withPropertyValues(PREFIX + "nodes=r1:6379", PREFIX + "key-prefix=shop:")
                .run(context -> {
                    RedlockConfiguration defaults = new RedlockConfiguration();
                    defaults.setNodes("r1:6379");
                    defaults.setKeyPrefix("shop:");
                    assertThat(context.getBean(CamelContext.class)
                                    .getComponent("redlock", RedlockComponent.class)
                                    .getConfiguration())
                            .usingRecursiveComparison()
                            .isEqualTo(defaults);
                });
    }

    @Test
    void ignoresDisabledProperties() {
        application
                .withPropertyValues(PREFIX + "nodes=r1:6379", PREFIX + "enabled=false")
                .run(context -> assertThat(context.getBean(CamelContext.class)
                                .getComponent("redlock", RedlockComponent.class)
                                .getConfiguration()
                                .getNodes())
                        .isNull());
    }
}
