// SPDX-License-Identifier: Apache-2.0
package application;

import io.camelredlock.testkit.LeaderChangeDrill;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.apache.camel.CamelContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class InboxDrillTest {

    @Test
    void importsEachFileOnce(@TempDir Path inbox, CapturedOutput log) throws Exception {
        LeaderChangeDrill.Starter starter = nodes -> {
            var application = SpringApplication.run(
                    Application.class, "--camel.cluster.redlock.nodes=" + nodes, "--inbox=" + inbox, "--server.port=0");
            return new LeaderChangeDrill.Member(application.getBean(CamelContext.class), application);
        };
        new LeaderChangeDrill(
                        starter,
                        item -> Files.createFile(inbox.resolve(item + ".txt")),
                        () -> Pattern.compile("Importing (\\d+)\\.txt")
                                .matcher(log.getOut())
                                .results()
                                .map(line -> Integer.valueOf(line.group(1)))
                                .toList())
                .run();
    }
}
