// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.core.Redlock;
import org.crac.Context;
import org.crac.Core;
import org.crac.Resource;
import org.jspecify.annotations.Nullable;

/**
 * Notifies an engine of CRaC checkpoints, which no lease survives. It doubles as the engine's {@code whenClosed} to
 * stay reachable, because CRaC holds only weak references.
 */
public final class CracCheckpointListener implements Runnable {

    private final Runnable whenClosed;

    @SuppressWarnings("UnusedVariable") // It keeps the resource reachable.
    private @Nullable Object resource;

    public CracCheckpointListener(Runnable whenClosed) {
        this.whenClosed = whenClosed;
    }

    @Override
    public void run() {
        whenClosed.run();
    }

    /** Does nothing unless {@code org.crac:crac} is on the class path. */
    public void register(Redlock engine) {
        try {
            resource = EngineResource.register(engine);
        } catch (NoClassDefFoundError notThere) {
            resource = null;
        }
    }

    /** Isolates the optional classes, so that the outer class loads without them. */
    private static final class EngineResource implements Resource {

        private final Redlock engine;

        private EngineResource(Redlock engine) {
            this.engine = engine;
        }

        static Object register(Redlock engine) {
            EngineResource resource = new EngineResource(engine);
            Core.getGlobalContext().register(resource);
            return resource;
        }

        @Override
        public void beforeCheckpoint(Context<? extends Resource> context) {
            engine.beforeCheckpoint();
        }

        @Override
        public void afterRestore(Context<? extends Resource> context) {
            engine.afterRestore();
        }
    }
}
