// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import io.camelredlock.core.CapturedLog;
import java.lang.reflect.Field;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LocationAwareLogger;

/** Captures all that one class logs at INFO or above, although the tests' settings silence it. */
final class InfoLog implements AutoCloseable {

    private final Logger logger;
    private final String name;
    private final int levelBefore;
    private final CapturedLog log = new CapturedLog();

    InfoLog(Class<?> type) {
        logger = LoggerFactory.getLogger(type);
        name = type.getSimpleName();
        levelBefore = setLevel(LocationAwareLogger.INFO_INT);
    }

    /** The simple logger reads its level only once. */
    private int setLevel(int level) {
        try {
            Field field = logger.getClass().getDeclaredField("currentLogLevel");
            field.setAccessible(true);
            int before = field.getInt(logger);
            field.setInt(logger, level);
            return before;
        } catch (ReflectiveOperationException changed) {
            throw new LinkageError("the tests' logger has no field for its level", changed);
        }
    }

    List<String> lines() {
        return log.lines().stream().filter(line -> line.contains(name)).toList();
    }

    @Override
    public void close() {
        setLevel(levelBefore);
        log.close();
    }
}
