// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.LeavingLeader;
import io.camelredlock.testkit.FreePorts;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An orderly change of leader meets a running line of a plain {@code master:} route on Netty. */
@Tag("slow")
@Tag("scenario")
final class NettyStopIT extends LeavingLeader {

    private final InetAddress loopback = InetAddress.getLoopbackAddress();

    @ParameterizedTest
    @ValueSource(strings = {"resign", "stop"})
    void aClientFinishesItsLine(String how) throws Exception {
        try (ServerSocket feed = new ServerSocket(0, 1, loopback);
                Socket connection = connectClientTo(feed)) {
            assertThat(Findings.of(a.context)).isEmpty();
            changeAmidALine(connection, how);
        }

        assertThat(journal.entries()).contains("books");
    }

    /** The client sends a request again if it gets no reply. */
    @ParameterizedTest
    @ValueSource(strings = {"resign", "stop"})
    void aServerBooksNoRequestThatItCannotAnswer(String how) throws Exception {
        int port = FreePorts.next();
        startRoute(port, "sync=true");
        assertThat(Findings.of(a.context)).containsExactly("work:unsuspendable-consumer");
        try (Socket client = await().ignoreExceptions().until(() -> new Socket(loopback, port), Socket::isConnected)) {
            changeAmidALine(client, how);

            String reply = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8)).readLine();
            assertThat(journal.has("books"))
                    .as("is booked with the reply %s", reply)
                    .isEqualTo("ACK".equals(reply));
        }
    }

    private Socket connectClientTo(ServerSocket feed) throws Exception {
        startRoute(feed.getLocalPort(), "clientMode=true&sync=false");
        return feed.accept();
    }

    private void startRoute(int port, String options) throws Exception {
        start(r -> r.from("master:orders:netty:tcp://" + loopback.getHostAddress() + ":" + port + "?textline=true&"
                        + options)
                .routeId("work")
                .process(journal.workUntil(workMayEnd, "work"))
                .process(journal.step("books"))
                .setBody(r.constant("ACK")));
    }

    private void changeAmidALine(Socket connection, String how) throws Exception {
        connection.getOutputStream().write("order\n".getBytes(UTF_8));
        awaitEntry("work begins");
        CompletableFuture<Void> end = beginToEnd(how);
        await("the stop of the consumer").until(() -> !a.consumes("work"));
        assertThatItKeepsTheLease();
        workMayEnd.countDown();
        assertThat(end).succeedsWithin(PATIENCE);
        awaitEndOfLease();
    }
}
