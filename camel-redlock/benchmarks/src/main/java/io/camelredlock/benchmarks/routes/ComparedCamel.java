// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.routes;

import io.camelredlock.benchmarks.clients.ClientProcess;
import io.camelredlock.component.RedlockClusterService;
import org.apache.camel.CamelContext;
import org.apache.camel.cluster.CamelClusterService;
import org.apache.camel.component.file.cluster.FileLockClusterService;

/** Sets up a JVM that runs Camel with our component's jar or without it. */
final class ComparedCamel {

    private ComparedCamel() {}

    /** Camel's threads would keep a failed JVM alive, and the benchmark would wait for its reply. */
    static void exitOnFailure() {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1); // The shutdown hook of Camel Main would wait a minute.
        });
    }

    /**
     * Under the name {@link ClientProcess#PLAIN_CAMEL}, the JVM elects with Camel's file lock, and the address is a
     * folder.
     */
    static void addClusterService(CamelContext context, String name, String address) throws Exception {
        boolean isPlain = name.equals(ClientProcess.PLAIN_CAMEL);
        if (isPlain != (context.getComponent("redlock", true, false) == null)) {
            throw new IllegalStateException("the class path of " + name + " is wrong");
        }
        context.addService(clusterService(name, address));
    }

    static CamelClusterService clusterService(String name, String address) {
        return name.equals(ClientProcess.PLAIN_CAMEL) ? fileLock(address) : redlock(address);
    }

    private static CamelClusterService fileLock(String folder) {
        FileLockClusterService files = new FileLockClusterService();
        files.setRoot(folder);
        return files;
    }

    private static CamelClusterService redlock(String nodes) {
        RedlockClusterService redlock = new RedlockClusterService();
        redlock.setNodes(nodes);
        redlock.setKeyPrefix("redlock:");
        return redlock;
    }
}
