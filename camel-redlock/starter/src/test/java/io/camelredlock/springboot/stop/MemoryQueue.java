// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.stop;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.TextMessage;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Stands in for the broker of Spring's real listener container, whose way to stop is what matters here. */
final class MemoryQueue {

    private final BlockingQueue<String> texts = new LinkedBlockingQueue<>();

    void send(String text) {
        texts.add(text);
    }

    ConnectionFactory connections() {
        return fake(ConnectionFactory.class, "");
    }

    @SuppressWarnings("ReferenceEquality")
    private <T> T fake(Class<T> type, String text) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) ->
                        method.getName().equals("equals") ? self == arguments[0] : answer(method, text)));
    }

    private Object answer(Method method, String text) throws InterruptedException {
        Class<?> type = method.getReturnType();
        if (method.getName().equals("receive")) {
            String next = texts.poll(20, TimeUnit.MILLISECONDS);
            return next == null ? null : fake(TextMessage.class, next);
        }
        if (type.isInterface()) {
            return fake(type, text);
        }
        return switch (type.getSimpleName()) {
            case "String" -> text;
            case "boolean" -> false;
            case "int" -> 1;
            default -> null;
        };
    }
}
