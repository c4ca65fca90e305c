// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.JvmProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member sees that a name has moved, while its JVM still has the old address (S-D5). A file stands in for DNS. */
@Tag("slow")
final class FreshLookUpIT {

    private static final String HOSTS_FILE = "jdk.net.hosts.file";
    private static final String NAME = "primary";

    @Test
    void aMoveShowsPastTheCacheOfTheJvm(@TempDir Path folder) {
        try (JvmProcess member = JvmProcess.of(Member.class)
                .jvmOptions("-Dsun.net.inetaddr.ttl=3600", "-D" + HOSTS_FILE + "=" + folder.resolve("hosts"))
                .start()) {
            assertThat(member.awaitExit(PATIENCE.multipliedBy(2))).hasValue(0);
        }
    }

    /** Only looks names up. */
    static final class Member {

        private Member() {}

        public static void main(String[] arguments) throws IOException {
            pointTo("127.0.0.2");
            assertThat(InetAddress.getAllByName(NAME)[0].getHostAddress()).isEqualTo("127.0.0.2");
            assertThat(address(NAME)).isEqualTo("127.0.0.2");

            pointTo("127.0.0.3");

            Engines.await().until(() -> address(NAME).equals("127.0.0.3"));
            assertThat(InetAddress.getAllByName(NAME)[0].getHostAddress()).isEqualTo("127.0.0.2");
            assertThat(address("minds-case")).isEqualTo("127.0.0.4");
        }

        private static String address(String name) {
            return FreshLookUp.of(name)[0].getHostAddress();
        }

        /** Unlike DNS the file minds case, so it lists each spelling. */
        private static void pointTo(String address) throws IOException {
            String spellings = LongStream.range(0, 1 << NAME.length())
                    .mapToObj(second -> FreshLookUp.respell(NAME, second))
                    .collect(Collectors.joining(" "));
            Files.writeString(
                    Path.of(System.getProperty(HOSTS_FILE)),
                    "127.0.0.1 localhost\n127.0.0.4 minds-case\n" + address + " " + NAME + " " + spellings + "\n");
        }
    }
}
