// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import io.camelredlock.component.RedlockConfiguration;
import java.beans.PropertyDescriptor;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.camel.util.StringHelper;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Finds options in Spring's environment, under any name that Spring Boot accepts. The configurers parse them, as under
 * camel-main.
 */
final class SpringOptions {

    private static final Set<String> LISTS = Set.of("nodes", "previousNodes");

    private SpringOptions() {}

    /** Returns the text of each option of the owner and of its configuration that is set below the prefix. */
    static Map<String, String> read(Environment environment, String prefix, Class<?> owner) {
        Binder binder = Binder.get(environment);
        Map<String, String> options = new LinkedHashMap<>();
        Stream.of(owner, RedlockConfiguration.class)
                .flatMap(type -> Stream.of(BeanUtils.getPropertyDescriptors(type)))
                .filter(property -> property.getWriteMethod() != null && property.getPropertyType() != Map.class)
                .map(PropertyDescriptor::getName)
                .forEach(option -> bind(binder, prefix, option).ifBound(text -> options.put(option, text)));
        return options;
    }

    private static BindResult<String> bind(Binder binder, String prefix, String option) {
        String name = prefix + "." + StringHelper.camelCaseToDash(option);
        return LISTS.contains(option)
                ? binder.bind(name, Bindable.listOf(String.class)).map(entries -> String.join(",", entries))
                : binder.bind(name, String.class);
    }
}
