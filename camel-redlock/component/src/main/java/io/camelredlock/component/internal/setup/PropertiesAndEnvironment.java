// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.setup;

import static java.util.stream.Collectors.toSet;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.internal.support.options.ContextProperties;
import io.camelredlock.component.internal.support.options.OptionValues;
import io.camelredlock.component.internal.support.options.UnknownOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.camel.CamelContext;
import org.apache.camel.support.PropertyBindingSupport;
import org.apache.camel.util.StringHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the cluster service from {@code camel.cluster.redlock.*}, so that an application needs no code for it. It
 * collects those options from the context's properties, the environment ({@code CAMEL_CLUSTER_REDLOCK_NODE_TIMEOUT})
 * and the system properties. Later sources win.
 *
 * <p>Camel 4.22 makes this unnecessary (CAMEL-22616).
 */
public final class PropertiesAndEnvironment {

    private static final Logger LOG = LoggerFactory.getLogger(PropertiesAndEnvironment.class);
    private static final BeanConfigurer SERVICE = new BeanConfigurer.OfService();
    private static final String PREFIX = "camel.cluster.redlock.";
    private static final String ATTRIBUTES = "attributes.";
    private static final String PARTITIONS = "partitions.";
    private static final String VARIABLE_PREFIX = "CAMEL_CLUSTER_REDLOCK_";

    /** A reader of Latin-1 makes three letters of the mark. */
    private static final Pattern MARKED_KEY =
            Pattern.compile("(\uFEFF|\u00EF\u00BB\u00BF)camel\\.(cluster\\.|component\\.)?redlock\\..*");

    private final CamelContext context;
    private final Map<String, Object> options = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Object> attributes = new LinkedHashMap<>();
    private final Map<String, String> partitions = new LinkedHashMap<>();

    public PropertiesAndEnvironment(CamelContext context, Map<String, String> environment, Properties system) {
        this.context = context;
        Map<String, String> listed =
                optionsIn(context.getPropertiesComponent().loadProperties(key -> key.startsWith(PREFIX)));
        Map<String, String> variables = new TreeMap<>();
        environment.forEach((variable, value) -> {
            if (variable.startsWith(VARIABLE_PREFIX)) {
                String option = optionOf(variable);
                if (!UnknownOption.isSetByKubernetes(variable, environment::containsKey)) {
                    variables.put(option, value);
                }
                listed.remove(option.replace('-', '.')); // Quarkus also lists each variable, with dots.
            }
        });
        List.of(listed, variables, optionsIn(system)).forEach(this::read);
    }

    /**
     * Refuses a file that begins with a byte order mark and one of our properties, as Windows editors may save it.
     * Camel takes the mark for a part of the key, and would ignore that line.
     */
    public static void refuseByteOrderMark(CamelContext context) {
        Set<String> marked = context.getPropertiesComponent()
                .loadProperties(MARKED_KEY.asMatchPredicate())
                .stringPropertyNames();
        if (!marked.isEmpty()) {
            throw new IllegalArgumentException("Camel cannot read the property " + String.join(", ", marked)
                    + ": save its file without a byte order mark");
        }
    }

    /** Empty if the properties describe no service or disable it. */
    public Optional<RedlockClusterService> service() {
        Object enabled = options.remove("enabled");
        if (options.isEmpty() || !isEnabled(enabled)) {
            return Optional.empty();
        }
        refuseUnknownOptions();
        // Binding would fail on a placeholder that only the profile with the nodes defines.
        if (!options.containsKey("nodes")) {
            LOG.warn("No cluster service created: {}nodes is missing, although {} are set", PREFIX, options.keySet());
            return Optional.empty();
        }
        RedlockClusterService service = new RedlockClusterService();
        service.setAttributes(attributes);
        partitions.replaceAll((_, names) -> context.resolvePropertyPlaceholders(names));
        service.setPartitions(partitions);
        PropertyBindingSupport.build()
                .withMandatory(true)
                .withIgnoreCase(true)
                .withRemoveParameters(false)
                .bind(context, service, options);
        return Optional.of(service).filter(bound -> bound.getNodes() != null);
    }

    /** Refuses an unknown option, and names the nearest one. Camel's own refusal would show the value instead. */
    private void refuseUnknownOptions() {
        List<String> unknown = options.keySet().stream()
                .filter(name -> SERVICE.getOptionType(name.replaceAll("^configuration\\.|[.\\[].*", ""), true) == null)
                .map(name -> UnknownOption.describe(PREFIX + name, SERVICE.names()))
                .toList();
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException(String.join(". ", unknown));
        }
    }

    /**
     * Whether the service is enabled. It looks the property up by name, because Camel cannot list Spring's properties.
     */
    private boolean isEnabled(@Nullable Object listed) {
        String text = listed == null
                ? ContextProperties.resolve(context, PREFIX + "enabled", "true")
                : context.resolvePropertyPlaceholders(listed.toString());
        return text != null && !text.isBlank() && OptionValues.flag(PREFIX + "enabled", text);
    }

    /** Turns the name of a variable into {@code node-timeout} or {@code attributes.zone}. */
    private static String optionOf(String variable) {
        String option = variable.substring(VARIABLE_PREFIX.length())
                .toLowerCase(Locale.ROOT)
                .replace('_', '-');
        return option.replaceFirst("^(attributes|partitions)-", "$1.");
    }

    /** Iterates by name, because Camel's subclass of Properties supports no other way. */
    private static Map<String, String> optionsIn(Properties properties) {
        Map<String, String> found = new LinkedHashMap<>();
        properties.stringPropertyNames().stream()
                .filter(name -> name.startsWith(PREFIX))
                .forEach(name -> found.put(name.substring(PREFIX.length()), properties.getProperty(name)));
        return found;
    }

    /**
     * Adds the options of one source. Its partitions replace the whole earlier list of their template, however an
     * earlier source spelt that name.
     */
    private void read(Map<String, String> source) {
        Set<String> replaced =
                source.keySet().stream().map(OptionValues::letters).collect(toSet());
        partitions.keySet().removeIf(template -> replaced.contains(OptionValues.letters(PARTITIONS + template)));
        source.forEach((option, value) -> {
            if (option.startsWith(ATTRIBUTES)) {
                attributes.put(option.substring(ATTRIBUTES.length()), value);
            } else if (option.startsWith(PARTITIONS)) {
                readPartitions(option, value, source);
            } else if (!isDotted(option)) {
                options.put(StringHelper.dashToCamelCase(option), value);
            }
        });
        source.keySet().stream()
                .filter(PropertiesAndEnvironment::isDotted)
                .forEach(option ->
                        options.put(StringHelper.dashToCamelCase(option.replace('.', '-')), source.get(option)));
    }

    /**
     * Whether the name is an option with dots between its words, such as {@code key.prefix}. Quarkus lists a variable
     * of the file {@code .env} only in that form, and it overrides the properties.
     */
    private static boolean isDotted(String option) {
        return option.contains(".") && SERVICE.getOptionType(option.replace(".", ""), true) != null;
    }

    /**
     * Reads the partitions of one template. Quarkus lists a YAML list twice, by index and joined by commas, and only
     * the joined form counts. A list of one number gets a last comma, so that it is not read as a count.
     */
    private void readPartitions(String option, String names, Map<String, String> source) {
        String whole = option.replaceFirst("\\[\\d+]$", "");
        if (whole.equals(option)) {
            boolean isOneNumber = names.matches("\\d+") && names.equals(source.get(option + "[0]"));
            partitions.put(option.substring(PARTITIONS.length()), isOneNumber ? names + "," : names);
        } else if (!source.containsKey(whole)) {
            partitions.put(option.substring(PARTITIONS.length()), names);
        }
    }
}
