// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.util.StringUtils;

/** Makes connection details for Spring Data, as a test container does. */
final class SpringData {

    private SpringData() {}

    /**
     * Registers connection details with these properties. A map stands for a nested object, and {@code host:port} for a
     * node.
     */
    static void registerDetails(BeanDefinitionRegistry beans, Map<String, ?> properties) {
        Class<DataRedisConnectionDetails> type = DataRedisConnectionDetails.class;
        beans.registerBeanDefinition("details", new RootBeanDefinition(type, () -> implement(type, properties)));
    }

    private static <T> T implement(Class<T> type, Map<?, ?> properties) {
        InvocationHandler getters = (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(properties, arguments);
            }
            Object value =
                    properties.get(StringUtils.uncapitalize(method.getName().substring("get".length())));
            return value == null && method.isDefault()
                    ? InvocationHandler.invokeDefault(proxy, method)
                    : result(method, value);
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, getters));
    }

    private static @Nullable Object result(Method getter, @Nullable Object value) {
        if (value instanceof Map<?, ?> nested) {
            return implement(getter.getReturnType(), nested);
        }
        return value instanceof List<?> nodes
                ? nodes.stream().map(SpringData::node).toList()
                : value;
    }

    private static Object node(Object address) {
        String[] parts = address.toString().split(":(?=\\d+$)", 2);
        return new DataRedisConnectionDetails.Node(parts[0], Integer.parseInt(parts[1]));
    }
}
