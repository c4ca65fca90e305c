// SPDX-License-Identifier: Apache-2.0
package application;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.springboot.CurrentTick;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class ReportUnitTest {

    @Test
    void writesTheReportOfItsTick(CapturedOutput output) {
        CurrentTick.runAs("sales", Instant.EPOCH, 1, new Report()::write);

        assertThat(output).contains("report of 1970");
    }
}
