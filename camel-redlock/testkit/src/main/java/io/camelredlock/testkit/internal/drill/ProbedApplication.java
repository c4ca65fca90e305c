// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.camelredlock.core.NodeReport;
import io.camelredlock.core.Redlock;
import io.camelredlock.testkit.internal.drill.ProbeLine.Kind;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.boot.context.TypeExcludeFilter;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.util.ReflectionUtils;

/**
 * The main class of a member. It calls the application's own {@code main}, and adds a {@link CallProbe} to the drilled
 * bean. Spring runs the processors of merged definitions last, so this one sees each bean with all its proxies, before
 * anything can call it.
 */
final class ProbedApplication
        implements SpringApplicationRunListener,
                MergedBeanDefinitionPostProcessor,
                SmartInstantiationAwareBeanPostProcessor {

    private static final String NODES = "camel.cluster.redlock.nodes";
    private static final String MANAGEMENT_PORT = "management.server.port";

    private final String redis = System.getProperty(NODES);
    private final DrilledMethod method;
    private final CallProbe probe;
    private volatile boolean isAttached;
    private volatile boolean isReady;

    private ProbedApplication(DrilledMethod method) {
        this.method = method;
        this.probe = new CallProbe(method);
    }

    /** Takes the names of the application's class, the bean's class and the method. */
    public static void main(String[] arguments) {
        try {
            ClassLoader classes = ClassLoader.getSystemClassLoader();
            new ProbedApplication(DrilledMethod.of(classes.loadClass(arguments[1]), arguments[2]))
                    .run(classes.loadClass(arguments[0]));
        } catch (Exception | Error failure) {
            failure.printStackTrace();
            String cause = NestedExceptionUtils.getMostSpecificCause(failure).toString();
            ProbeLine.print(Kind.FAILED_TO_START, 0, List.of(cause));
            System.exit(1);
        }
    }

    private void run(Class<?> application) {
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        new Thread(() -> commands.lines().forEach(probe::obey), "bean-drill").start();
        Method main = ReflectionUtils.findMethod(application, "main", String[].class);
        SpringApplication.withHook(_ -> this, () -> {
            if (main == null) {
                SpringApplication.run(application);
            } else {
                ReflectionUtils.makeAccessible(main);
                ReflectionUtils.invokeMethod(main, null, (Object) new String[0]);
            }
        });
        if (!isReady) {
            throw new IllegalStateException(application.getName() + " has started no Spring application with a bean of "
                    + method.bean().getName()
                    + ". If the bean needs a profile or a property, set it with property(...).");
        }
    }

    @Override
    public void contextPrepared(ConfigurableApplicationContext context) {
        context.getBeanFactory().registerSingleton(TestComponents.class.getName(), new TestComponents());
        context.getBeanFactory().registerSingleton(getClass().getName(), this);
        freeManagementPort(context.getEnvironment());
    }

    /** Two members cannot share a fixed port. An application without one keeps its actuator where it is. */
    private static void freeManagementPort(ConfigurableEnvironment settings) {
        int port = settings.getProperty(MANAGEMENT_PORT, Integer.class, 0);
        if (port > 0 && port != settings.getProperty("server.port", Integer.class, 0)) {
            settings.getPropertySources().addFirst(new MapPropertySource("beanDrill", Map.of(MANAGEMENT_PORT, "0")));
        }
    }

    @Override
    public void postProcessMergedBeanDefinition(RootBeanDefinition definition, Class<?> type, String name) {}

    /** In a circle of beans, this is the only sight of the proxy. */
    @Override
    public Object getEarlyBeanReference(Object bean, String name) {
        return postProcessAfterInitialization(bean, name);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Redlock engine) {
            requireRedisOfDrill(engine);
        } else if (probe.attachTo(bean)) {
            isAttached = true;
        }
        return bean;
    }

    /** Fails the start, so that the member runs nothing under the locks of a real cluster. */
    private void requireRedisOfDrill(Redlock engine) {
        List<String> nodes = engine.nodes().stream().map(NodeReport::name).toList();
        if (!nodes.equals(List.of(redis))) {
            throw new IllegalStateException("The member uses another Redis, " + nodes + ", and not only the drill's, "
                    + redis + ". Leave previous-nodes unset. If another property names your Redis, give it the value ${"
                    + NODES + "} with property(...), and give that engine a fixed clusterId.");
        }
    }

    /** Waits until locks are granted, because the drill's Redis is new to an application with its own key prefix. */
    @Override
    public void ready(ConfigurableApplicationContext context, @Nullable Duration timeTaken) {
        if (isAttached || context.getBeanNamesForType(method.bean()).length > 0) { // A lazy bean comes later.
            Redlock engine = context.getBean(Redlock.class);
            while (!engine.hasQuorum() || engine.takeoverDelay().isPresent()) {
                LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
            }
            isReady = true;
            ProbeLine.print(Kind.READY, 0, List.of());
        }
    }

    /**
     * The class path is that of the tests, whose {@code @TestConfiguration} classes the application would otherwise
     * scan.
     */
    private static final class TestComponents extends TypeExcludeFilter {

        @Override
        public boolean match(MetadataReader type, MetadataReaderFactory others) {
            return type.getAnnotationMetadata().isAnnotated("org.springframework.boot.test.context.TestComponent");
        }
    }
}
