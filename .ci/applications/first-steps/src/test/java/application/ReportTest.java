// SPDX-License-Identifier: Apache-2.0
package application;

import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.test.annotation.DirtiesContext;

@SpringBootTest(properties = "sales.cron=* * * * * *")
@ExtendWith(OutputCaptureExtension.class)
@DirtiesContext
class ReportTest {

    @Test
    void runsUnderItsLock(CapturedOutput output) {
        await().until(() -> output.getOut().contains("Writing the sales report"));
    }
}
