// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.camel.Component;
import org.apache.camel.DelegateEndpoint;
import org.apache.camel.Endpoint;
import org.apache.camel.spi.InterceptSendToEndpoint;
import org.apache.camel.spi.PropertyConfigurerGetter;
import org.jspecify.annotations.Nullable;

/**
 * Reads the kind and the options of an endpoint, for the findings and features that treat some sources differently,
 * such as files or cron schedules. It also reads behind {@code master:}, and needs no class of the endpoint's
 * component, which the application may lack. A caller must treat an unknown kind or option on the safe side, and pin
 * the names that it uses in a test.
 */
public final class EndpointInspector {

    private static final String COMPONENTS = "org.apache.camel.component.";

    /**
     * Caches the kinds of an endpoint class and of its superclasses, because some callers ask for each exchange.
     * {@link #isOf} explains kinds.
     */
    private static final ClassValue<List<String>> KINDS = new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> endpoint) {
            return Stream.<Class<?>>iterate(endpoint, Objects::nonNull, Class::getSuperclass)
                    .map(Class::getPackageName)
                    .filter(name -> name.startsWith(COMPONENTS))
                    .map(name -> name.substring(COMPONENTS.length()))
                    .distinct()
                    .toList();
        }
    };

    private EndpointInspector() {}

    /**
     * Returns the endpoint that really consumes: the one behind interceptors, {@code master:} and every other endpoint
     * that only delegates, such as {@code cron:}.
     */
    public static Endpoint sourceOf(Endpoint endpoint) {
        Endpoint plain = withoutInterceptors(endpoint);
        Endpoint inner = plain instanceof DelegateEndpoint outer ? outer.getEndpoint() : null;
        return inner == null ? plain : sourceOf(inner);
    }

    /**
     * Returns the endpoint inside the wrappers of {@code mockEndpoints} and {@code interceptSendToEndpoint}. Those also
     * wrap the endpoints that routes consume from.
     */
    public static Endpoint withoutInterceptors(Endpoint endpoint) {
        return endpoint instanceof InterceptSendToEndpoint wrapper
                ? withoutInterceptors(wrapper.getOriginalEndpoint())
                : endpoint;
    }

    /**
     * Whether the source of the endpoint is of one of the kinds. A kind is the package of a component, such as
     * {@code jms} or {@code aws2.sqs}, and includes what extends it: {@code amqp:} is of {@code jms}, and {@code sftp:}
     * of {@code file}. The scheme would not do, because an application chooses the names of its components.
     */
    public static boolean isOf(Endpoint endpoint, String... kinds) {
        return !Collections.disjoint(kindsOf(endpoint), Arrays.asList(kinds));
    }

    public static List<String> kindsOf(Endpoint endpoint) {
        return KINDS.get(sourceOf(endpoint).getClass());
    }

    /** Whether the source of the endpoint has the option, set or not. */
    public static boolean hasOption(Endpoint endpoint, String name) {
        return gettersOf(sourceOf(endpoint))
                .map(getters -> getters.getOptionType(name, false))
                .isPresent();
    }

    /**
     * Reads an option of the endpoint's source by its name in the URI, also if it was set on the component. Returns
     * null if the option is not set or unknown.
     */
    public static @Nullable Object option(Endpoint endpoint, String name) {
        Endpoint source = sourceOf(endpoint);
        try {
            return gettersOf(source)
                    .map(getters -> getters.getOptionValue(source, name, false))
                    .orElse(null);
        } catch (ClassCastException ofAnotherClass) {
            return null; // The getters of cron: do not fit the endpoint that Spring puts behind it.
        }
    }

    /** Returns the getters that Camel has generated for the endpoint's options. They need no reflection. */
    private static Optional<PropertyConfigurerGetter> gettersOf(Endpoint source) {
        Component component = source.getComponent();
        return component != null
                        && component.getEndpointPropertyConfigurer() instanceof PropertyConfigurerGetter getters
                ? Optional.of(getters)
                : Optional.empty();
    }
}
