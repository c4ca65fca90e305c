// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import static io.camelredlock.core.harness.Samples.LONG;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One node of three garbles the replies of its scripts. The seed fixes the mutations, but not which replies they hit.
 */
@Tag("slow")
class NonsenseRepliesIT {

    private static final int MUTATIONS = LONG ? 1_000 : 60;
    private static final Pattern SCRIPT_REPLY = Pattern.compile("\\$\\d+\r\n(OK \\d+ [^\r]*)\r\n");
    private static final List<String> WORDS = List.of("", "x", "-1", "0", "7", "9223372036854775807", "HELD", "\n");
    private static final List<String> DETAILS =
            List.of("OK 0 1", "OK 0 1 2 3", "OK 0 9223372036854775807", "OK 0 x", "COUNTER 0 9", "HELD 0 x", "OK");
    private static final List<String> FRAMES = List.of("$2147483647\r\n", "*1\r\n".repeat(20_000), ":1\r\n", "$-1\r\n");

    @RegisterExtension
    final Engines engines = new Engines();

    private final AtomicInteger mutated = new AtomicInteger();
    private volatile boolean isGarbling;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void twoHealthyNodesSuffice(int seed) throws Exception {
        try (RedisNodes nodes = RedisNodes.start(3);
                ServerSocket front = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            inBackground(() -> serve(front, nodes.get(seed), new Random(seed)));
            List<String> addresses =
                    new ArrayList<>(nodes.stream().map(RedisNode::address).toList());
            addresses.set(seed, "127.0.0.1:" + front.getLocalPort());
            Redlock redlock = engines.connected(String.join(",", addresses), RedlockOptions.builder());
            isGarbling = true;

            for (int round = 0; mutated.get() < MUTATIONS; round++) {
                LeaseRequest request =
                        round % 2 == 0 ? redlock.request("a" + round) : redlock.request("a" + round, "b" + round);
                Lease lease = redlock.acquire(request).orElseThrow();
                assertThat(lease.fencingToken("a" + round)).isPositive();
                lease.close();
                Engines.connected(redlock);
            }
        }
    }

    private Void serve(ServerSocket front, RedisNode node, Random random) throws IOException {
        while (true) {
            Socket client = front.accept();
            Socket server = new Socket(node.host(), node.port());
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            inBackground(() -> {
                try (server) {
                    return client.getInputStream().transferTo(server.getOutputStream());
                }
            });
            inBackground(() -> garble(server, client, random));
        }
    }

    private Void garble(Socket server, Socket client, Random random) throws IOException {
        try (client) {
            byte[] buffer = new byte[65_536];
            int read;
            while ((read = server.getInputStream().read(buffer)) > 0) {
                String wire = SCRIPT_REPLY
                        .matcher(new String(buffer, 0, read, ISO_8859_1))
                        .replaceAll(reply -> Matcher.quoteReplacement(
                                isGarbling && random.nextBoolean() ? mutate(reply.group(1), random) : reply.group()));
                client.getOutputStream().write(wire.getBytes(ISO_8859_1));
            }
        }
        return null;
    }

    private String mutate(String reply, Random random) {
        mutated.incrementAndGet();
        String[] words = reply.split(" ", -1);
        int kind = random.nextInt(10);
        if (kind == 0) {
            return any(FRAMES, random);
        }
        String text;
        if (kind < 4) {
            words[random.nextInt(words.length)] = any(WORDS, random);
            text = String.join(" ", words);
        } else {
            text = "OK " + words[1] + " " + words[2] + " 0 1 " + any(DETAILS, random) + "\n";
        }
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }

    private static String any(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** The task ends with an exception when its socket closes. */
    private static void inBackground(Callable<?> task) {
        Thread thread = new Thread(new FutureTask<>(task));
        thread.setDaemon(true);
        thread.start();
    }
}
