// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.internal.options.NodeAddress;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Single connections to a server at 127.0.0.1 whose certificate is for {@code cache.example}. */
@Tag("slow")
final class TlsSocketIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private static final String CERTIFIED = "cache.example";

    @TempDir
    static Path folder;

    private TlsFront front;
    private JedisOptionsBuilder options;

    @BeforeEach
    void listen(RedisNodes nodes) throws Exception {
        front = TlsFront.of(nodes.get(0).host(), nodes.get(0).port(), CERTIFIED, folder);
        options = JedisOptions.builder()
                .nodes("rediss://127.0.0.1:" + front.port())
                .sslSocketFactory(front.clients());
    }

    @AfterEach
    void close() throws IOException {
        front.close();
    }

    @Test
    void acceptsACertificateForAnyConfiguredName() {
        assertThat(ping(announcedVia("other.example", CERTIFIED))).isNotNull();
    }

    @Test
    void refusesACertificateForNoConfiguredName() {
        assertThatThrownBy(() -> ping(announcedVia("other.example")))
                .extracting(ConnectionFailureText::of)
                .asString()
                .contains("TLS failed", "127.0.0.1", "also tried the configured names [other.example]")
                .contains("hostnameVerifier", "spring.data.redis.ssl.verify-hostname");
    }

    @Test
    void aConfiguredAddressNeedsItsOwnCertificate() {
        assertThatThrownBy(() -> ping(announcedVia("127.0.0.1", CERTIFIED)))
                .extracting(ConnectionFailureText::of)
                .asString()
                .contains("TLS failed");
    }

    @Test
    void aConfiguredNameDoesNotExcuseAnUntrustedCertificate() {
        options.sslSocketFactory(null);

        assertThatThrownBy(() -> ping(announcedVia(CERTIFIED)))
                .extracting(ConnectionFailureText::of)
                .asString()
                .contains("TLS failed");
    }

    @Test
    void asksTheVerifierAboutEachNameInTurn() {
        List<String> asked = new ArrayList<>();
        options.hostnameVerifier((name, session) -> asked.add(name) && name.equals("second.example"));

        ping(announcedVia("first.example", "second.example", "third.example"));

        assertThat(asked).containsExactly("127.0.0.1", "first.example", "second.example");
    }

    @Test
    void keepsTheNamedGroupsOfTheFactory() throws IOException {
        SSLSocket secure = (SSLSocket) front.clients()
                .createSocket(
                        new Socket(InetAddress.getLoopbackAddress(), front.port()), CERTIFIED, front.port(), true);
        try (secure) {
            SSLParameters own = secure.getSSLParameters();
            own.setNamedGroups(new String[] {"secp384r1"});
            secure.setSSLParameters(own);

            NodeSocket.checkHostName(secure);

            assertThat(secure.getSSLParameters().getNamedGroups()).containsExactly("secp384r1");
            assertThat(secure.getSSLParameters().getEndpointIdentificationAlgorithm())
                    .isEqualTo("HTTPS");
        }
    }

    @Test
    void closedConnectionsLeaveNoFileOpen() {
        assumeTrue(ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean);
        UnixOperatingSystemMXBean system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        ping(announcedVia(CERTIFIED));
        long before = system.getOpenFileDescriptorCount();

        // The list keeps the garbage collector from closing what has leaked.
        List<NodeConnection> closed =
                Stream.generate(() -> ping(announcedVia(CERTIFIED))).limit(40).toList();

        await().untilAsserted(() ->
                assertThat(system.getOpenFileDescriptorCount() - before).isLessThan(closed.size() / 2));
    }

    private NodeAddress announcedVia(String... configured) {
        return at("127.0.0.1").announcedVia(Stream.of(configured).map(this::at).toList());
    }

    private NodeAddress at(String host) {
        return new NodeAddress(host, front.port(), true);
    }

    private NodeConnection ping(NodeAddress address) {
        try (NodeConnection connection = new NodeConnection(address, options.build())) {
            connection.open();
            assertThat(connection.ping()).isTrue();
            return connection;
        }
    }
}
