// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import io.camelredlock.core.integration.Pause;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Describes a pause for the log and the reports, so that an operator sees who has stopped a namespace or job, why, and
 * until when.
 */
public record PauseReport(Pause pause) {

    public Map<String, Object> asMap() {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("name", pause.name());
        map.put("reason", pause.reason());
        map.put("by", pause.by());
        map.put("since", pause.since().toString());
        map.put("until", pause.until().map(Instant::toString).orElse(""));
        return map;
    }

    @Override
    public String toString() {
        return "An operator (" + SafeText.line(pause.by()) + ") has paused " + SafeText.quoted(pause.name()) + " from "
                + pause.since() + " until "
                + pause.until().map(Instant::toString).orElse("it is resumed") + ": " + SafeText.quoted(pause.reason());
    }
}
