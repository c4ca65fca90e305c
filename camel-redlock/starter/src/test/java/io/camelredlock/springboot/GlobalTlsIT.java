// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.apache.camel.CamelContext;
import org.apache.camel.main.Main;
import org.apache.camel.spring.boot.CamelAutoConfiguration;
import org.apache.camel.spring.boot.security.CamelSSLAutoConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/**
 * {@code camel.ssl.*} and SSL bundles apply to the cluster service. The server's certificate is in no other trust
 * store.
 */
@Tag("thorough")
final class GlobalTlsIT {

    private static final String PASSWORD = "changeit";

    @TempDir
    private static Path folder;

    private ServerSocket server;

    @BeforeAll
    static void createCertificate() throws Exception {
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        String arguments =
                "-genkeypair -keyalg EC -dname CN=redis -ext SAN=ip:127.0.0.1 -keystore keys.p12 -storepass ";
        List<String> command = Stream.concat(Stream.of(keytool), Stream.of((arguments + PASSWORD).split(" ")))
                .toList();

        assertThat(new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }

    @BeforeEach
    void listen() throws Exception {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(
                KeyStore.getInstance(folder.resolve("keys.p12").toFile(), PASSWORD.toCharArray()),
                PASSWORD.toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        server = tls.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        server.setSoTimeout(60_000);
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    /** An injected engine opens before Camel starts. */
    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "true, true"})
    void underSpringBoot(boolean global, boolean isInjected) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        RedlockClusterServiceAutoConfiguration.class,
                        RedlockBeanAutoConfiguration.class,
                        CamelSSLAutoConfiguration.class,
                        CamelAutoConfiguration.class))
                .withUserConfiguration(isInjected ? RedlockBeanIT.Routes.class : Object.class)
                .withPropertyValues(service(global))
                .withPropertyValues(
                        "camel.ssl.config.trust-managers.key-store.resource=" + store(),
                        "camel.ssl.config.trust-managers.key-store.password=" + PASSWORD)
                .run(beans -> {
                    assertThat(beans).hasNotFailed();
                    assertThat(clientSendsACommand()).isEqualTo(global);
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void underCamelMain(boolean global) throws IOException {
        Main main = new Main();
        Stream.of(service(global))
                .map(line -> line.split("="))
                .forEach(pair -> main.addInitialProperty(pair[0], pair[1]));
        Map.of(
                        "enabled",
                        "true",
                        "keyStore",
                        store(),
                        "keystorePassword",
                        PASSWORD,
                        "trustStore",
                        store(),
                        "trustStorePassword",
                        PASSWORD)
                .forEach((key, value) -> main.addInitialProperty("camel.ssl." + key, value));
        main.start();
        try {
            assertThat(clientSendsACommand()).isEqualTo(global);
        } finally {
            main.stop();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withTheSslBundleOfSpringData(boolean bundle) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        RedlockClusterServiceAutoConfiguration.class,
                        SslAutoConfiguration.class,
                        CamelAutoConfiguration.class))
                .withPropertyValues(
                        "camel.cluster.redlock.enabled=true",
                        "camel.cluster.redlock.key-prefix=redlock:",
                        "camel.cluster.redlock.connect-timeout=60s",
                        "spring.data.redis.url=redis://127.0.0.1:" + server.getLocalPort(),
                        "spring.data.redis.ssl." + (bundle ? "bundle=redis" : "enabled=true"),
                        "spring.ssl.bundle.jks.redis.truststore.location=" + store(),
                        "spring.ssl.bundle.jks.redis.truststore.password=" + PASSWORD)
                .run(beans -> {
                    assertThat(beans).hasNotFailed();
                    assertThat(clientSendsACommand()).isEqualTo(bundle);
                });
    }

    /** The certificate is for the IP address only. */
    @ParameterizedTest
    @CsvSource({"cluster, true", "cluster, false", "component, true", "component, false"})
    void withAHostnameVerifierBean(String owner, boolean verifier) {
        String prefix = "camel." + owner + ".redlock.";
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        RedlockClusterServiceAutoConfiguration.class,
                        RedlockComponentAutoConfiguration.class,
                        CamelSSLAutoConfiguration.class,
                        CamelAutoConfiguration.class))
                .withBean("names", HostnameVerifier.class, () -> (host, session) -> host.equals("localhost"))
                .withPropertyValues(
                        prefix + "nodes=rediss://localhost:" + server.getLocalPort(),
                        prefix + "key-prefix=redlock:",
                        prefix + "connect-timeout=60s",
                        prefix + "use-global-ssl-context-parameters=true",
                        verifier ? prefix + "hostname-verifier=#bean:names" : "",
                        "camel.ssl.config.trust-managers.key-store.resource=" + store(),
                        "camel.ssl.config.trust-managers.key-store.password=" + PASSWORD)
                .run(beans -> {
                    beans.getBean(CamelContext.class)
                            .getEndpoint("redlock:orders")
                            .createProducer()
                            .start();
                    assertThat(clientSendsACommand()).isEqualTo(verifier);
                });
    }

    private static String store() {
        return "file:" + folder.resolve("keys.p12");
    }

    private String[] service(boolean global) {
        return new String[] {
            "camel.cluster.redlock.nodes=rediss://127.0.0.1:" + server.getLocalPort(),
            "camel.cluster.redlock.key-prefix=redlock:",
            "camel.cluster.redlock.connect-timeout=60s",
            "camel.cluster.redlock.use-global-ssl-context-parameters=" + global
        };
    }

    private boolean clientSendsACommand() throws IOException {
        try (Socket client = server.accept()) {
            client.setSoTimeout(60_000);
            return client.getInputStream().read() == '*';
        } catch (SSLException | SocketException untrusted) {
            return false;
        }
    }
}
