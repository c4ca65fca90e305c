// SPDX-License-Identifier: Apache-2.0
package referee;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.UnsynchronizedAppenderBase;

/** Sees the exceptions that Camel only logs, such as those of a completion. */
public final class LogWatch extends UnsynchronizedAppenderBase<ILoggingEvent> {

    @Override
    protected void append(ILoggingEvent event) {
        if (event.getThrowableProxy() instanceof ThrowableProxy logged) {
            Evidence.current().thrown(logged.getThrowable());
        }
    }
}
