// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.PropertyConfigurer;
import org.apache.camel.spi.PropertyConfigurerGetter;
import org.apache.camel.support.LifecycleStrategySupport;
import org.apache.camel.util.StringHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses an unknown option, which Camel ignores unless the binding is mandatory. Each refusal also fails the start of
 * the context. With {@code autoConfigurationFailFast=false}, Camel Main swallows the exception and drops all later
 * options of the object, so that a repository could run with the default retention.
 */
public class StrictConfigurer extends OptionConfigurer {

    private static final Logger LOG = LoggerFactory.getLogger(StrictConfigurer.class);

    private final List<String> names;

    /** A refusal suggests the nearest of {@code names}. */
    protected <T extends PropertyConfigurer & PropertyConfigurerGetter> StrictConfigurer(
            T generated, List<String> names) {
        super(generated);
        this.names = names;
    }

    public List<String> names() {
        return names;
    }

    /** Returns false only for an unknown option that the user has marked as optional. */
    @Override
    public boolean configure(CamelContext context, Object target, String name, Object value, boolean ignoreCase) {
        try {
            boolean isKnown = super.configure(context, target, name, value, ignoreCase);
            if (!isKnown && isSetByKubernetes(name)) {
                return true;
            }
            if (!isKnown && !isOptional(context, name)) {
                throw new IllegalArgumentException(UnknownOption.describe(name, names));
            }
            return isKnown;
        } catch (RuntimeException refusal) {
            if (!context.isStarted()) {
                // The start may fail sooner for lack of a dropped option, and that error would hide this one.
                LOG.error("{}: {}", target.getClass().getSimpleName(), refusal.getMessage());
                context.addLifecycleStrategy(new FailedStart(refusal));
            }
            throw refusal;
        }
    }

    /** Whether Camel Main has made the option of a variable that Kubernetes sets for a service. */
    private static boolean isSetByKubernetes(String name) {
        Map<String, String> environment = System.getenv();
        Pattern ofOption =
                Pattern.compile("camel(component|cluster)redlock" + Pattern.quote(OptionValues.letters(name)));
        return environment.keySet().stream()
                .filter(variable ->
                        ofOption.matcher(OptionValues.letters(variable)).matches())
                .anyMatch(variable -> UnknownOption.isSetByKubernetes(variable, environment::containsKey));
    }

    /**
     * Whether a property has the form {@code camel.component.*.?name}. Camel removes the question mark before it calls
     * a configurer.
     */
    private static boolean isOptional(CamelContext context, String name) {
        Predicate<String> marksIt = key -> key.startsWith("camel.")
                && name.equalsIgnoreCase(StringHelper.dashToCamelCase(StringHelper.after(key, ".?", "")));
        return !context.getPropertiesComponent().loadProperties(marksIt).isEmpty()
                || System.getProperties().stringPropertyNames().stream().anyMatch(marksIt);
    }

    /** Throws at the next step of the start. Camel may configure a component as late as it creates the routes. */
    private static final class FailedStart extends LifecycleStrategySupport {

        private final RuntimeException refusal;

        FailedStart(RuntimeException refusal) {
            this.refusal = refusal;
        }

        @Override
        public void onContextInitializing(CamelContext context) {
            throw refusal;
        }

        @Override
        public void onContextStarting(CamelContext context) {
            throw refusal;
        }
    }
}
