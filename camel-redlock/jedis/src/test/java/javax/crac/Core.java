// SPDX-License-Identifier: Apache-2.0
package javax.crac;

import java.util.ArrayList;
import java.util.List;

/**
 * Simulates checkpoints on a JVM without CRaC; {@code org.crac:crac} finds this class by name. It notifies the
 * registered resources and resumes at once.
 */
public final class Core {

    private static final List<Resource> RESOURCES = new ArrayList<>();
    private static final Context<Resource> CONTEXT = new Context<>() {
        @Override
        public void register(Resource resource) {
            RESOURCES.add(resource);
        }
    };

    private Core() {}

    public static Context<Resource> getGlobalContext() {
        return CONTEXT;
    }

    public static void checkpointRestore() throws CheckpointException, RestoreException {
        for (Resource resource : RESOURCES) {
            call(resource, true);
        }
        for (Resource resource : RESOURCES) {
            call(resource, false);
        }
    }

    private static void call(Resource resource, boolean before) throws RestoreException {
        try {
            if (before) {
                resource.beforeCheckpoint(CONTEXT);
            } else {
                resource.afterRestore(CONTEXT);
            }
        } catch (Exception failed) {
            throw new RestoreException();
        }
    }
}
