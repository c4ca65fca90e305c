// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.engine;

import java.util.concurrent.ThreadFactory;
import org.apache.camel.spi.ExecutorServiceManager;

/**
 * Creates the engine's threads. They start on demand and then serve everybody, so they inherit no user, tenant or JAAS
 * subject from the caller. They are never virtual, because those do not run while busy routes occupy all carriers.
 */
public record PlatformThreads(ExecutorServiceManager names, String name) implements ThreadFactory {

    @Override
    public Thread newThread(Runnable task) {
        Thread thread = Thread.ofPlatform()
                .name(names.resolveThreadName(name))
                .daemon()
                .inheritInheritableThreadLocals(false)
                .unstarted(task);
        thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
        return thread;
    }
}
