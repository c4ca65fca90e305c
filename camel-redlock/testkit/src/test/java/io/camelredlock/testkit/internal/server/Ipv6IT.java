// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.server;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.FreePorts;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

@Tag("thorough")
final class Ipv6IT {

    public static void main(String[] arguments) {
        System.out.println("IPv6 " + (InetAddress.getLoopbackAddress() instanceof Inet6Address));
        try (RedisNodes nodes = RedisNodes.start(1);
                FaultProxy proxy = nodes.get(0).newProxy();
                Jedis throughProxy = new Jedis(proxy.host(), proxy.port())) {
            int busy = nodes.get(0).port();
            System.out.println("offers a busy port "
                    + IntStream.generate(FreePorts::next).limit(1_000).anyMatch(port -> port == busy));
            System.out.println(throughProxy.ping());
        }
    }

    @Test
    void aJvmThatPrefersIpv6BindsTheAddressThatTheKitAnnounces() {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (JvmProcess jvm = JvmProcess.of(Ipv6IT.class)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-Djava.net.preferIPv6Addresses=true")
                .onLine(lines::add)
                .start()) {
            assertThat(jvm.awaitExit(PATIENCE)).isPresent();
        }

        assumeTrue(!lines.contains("IPv6 false"), "this machine has no IPv6");
        assertThat(lines).containsExactly("IPv6 true", "offers a busy port false", "PONG");
    }
}
