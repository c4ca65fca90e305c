// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import java.util.Map;
import org.apache.camel.spi.annotations.DevConsole;
import org.apache.camel.support.console.AbstractDevConsole;
import org.apache.camel.util.json.JsonObject;

/** Shows leaders, locks and nodes of all engines in a context. Reads local state only. Thread-safe. */
@DevConsole(name = "redlock", displayName = "Redlock", description = "Leaderships, locks and nodes of Redlock")
public final class RedlockDevConsole extends AbstractDevConsole {

    /** Called by Camel. */
    public RedlockDevConsole() {
        super("camel", "redlock", "Redlock", "Leaderships, locks and nodes of Redlock");
    }

    @Override
    protected String doCallText(Map<String, Object> options) {
        return new ContextEngines(getCamelContext()).describe();
    }

    @Override
    protected Map<String, Object> doCallJson(Map<String, Object> options) {
        return new JsonObject(new ContextEngines(getCamelContext()).asMap());
    }
}
