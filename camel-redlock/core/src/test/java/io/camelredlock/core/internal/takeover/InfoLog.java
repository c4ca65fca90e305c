// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import io.camelredlock.core.CapturedLog;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LocationAwareLogger;

/** Captures all that some classes log at INFO or above, although the tests' settings silence them. */
public final class InfoLog implements AutoCloseable {

    private final Map<Class<?>, Integer> levelsBefore = new HashMap<>();
    private final CapturedLog log = new CapturedLog();

    public InfoLog(Class<?>... types) {
        Stream.of(types).forEach(type -> levelsBefore.put(type, setLevel(type, LocationAwareLogger.INFO_INT)));
    }

    /** The simple logger reads its level only once. */
    private static int setLevel(Class<?> type, int level) {
        Logger logger = LoggerFactory.getLogger(type);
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

    public List<String> lines() {
        return log.lines().stream()
                .filter(line -> levelsBefore.keySet().stream().anyMatch(type -> line.contains(type.getSimpleName())))
                .toList();
    }

    @Override
    public void close() {
        levelsBefore.forEach(InfoLog::setLevel);
        log.close();
    }
}
