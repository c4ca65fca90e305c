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

    @TempDir
    Path inbox;

    @Test
    void importsEachFileOnce(CapturedOutput log) throws Exception {
        var drill = new LeaderChangeDrill(
                this::start,
                item -> Files.createFile(inbox.resolve(item + ".txt")),
                () -> Pattern.compile("Importing (\\d+)\\.txt")
                        .matcher(log.getOut())
                        .results()
                        .map(line -> Integer.valueOf(line.group(1)))
                        .toList());
        drill.run();
    }

    LeaderChangeDrill.Member start(String nodes) {
        var application = SpringApplication.run(Application.class, arguments(nodes));
        return new LeaderChangeDrill.Member(application.getBean(CamelContext.class), application);
    }

    String[] arguments(String nodes) {
        var properties = LeaderChangeDrill.properties(nodes);
        properties.put("inbox", inbox.toString());
        properties.put("server.port", "0");
        return properties.entrySet().stream().map(each -> "--" + each).toArray(String[]::new);
    }
}
