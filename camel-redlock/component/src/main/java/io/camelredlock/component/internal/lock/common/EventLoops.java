// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.common;

import java.lang.reflect.Method;
import org.apache.camel.support.ObjectHelper;
import org.jspecify.annotations.Nullable;

/** Recognises an event loop of Netty, and so one of Vert.x or Reactor. It needs no class of Netty. */
final class EventLoops {

    private record Netty(Method currentExecutor, Class<?> eventLoop) {}

    private static final @Nullable Netty NETTY = findNetty();

    private EventLoops() {}

    /**
     * Whether this thread is an event loop. Netty also marks the threads of its pools for blocking work. Freeing one of
     * those would let the next request of a connection overtake this one.
     */
    static boolean isOnOne() {
        return NETTY != null && NETTY.eventLoop().isInstance(ObjectHelper.invokeMethod(NETTY.currentExecutor(), null));
    }

    private static @Nullable Netty findNetty() {
        try {
            return new Netty(
                    Class.forName("io.netty.util.internal.ThreadExecutorMap").getMethod("currentExecutor"),
                    Class.forName("io.netty.channel.EventLoop"));
        } catch (ReflectiveOperationException withoutNetty) {
            return null;
        }
    }
}
