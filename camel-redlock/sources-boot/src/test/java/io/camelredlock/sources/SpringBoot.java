// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static io.camelredlock.sources.ServerProcess.HOST;

import io.camelredlock.benchmarks.routes.Postgres;
import io.camelredlock.testkit.LeaderChangeDrill;
import io.camelredlock.testkit.LeaderChangeDrill.Member;
import java.util.Map;
import java.util.stream.Collectors;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.camel.CamelContext;
import org.apache.camel.Component;
import org.apache.camel.builder.RouteBuilder;
import org.springframework.amqp.rabbit.config.RetryInterceptorBuilder;
import org.springframework.amqp.rabbit.retry.ImmediateRequeueMessageRecoverer;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.retry.interceptor.RetryOperationsInterceptor;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * An application with our starter, whose clients Spring Boot makes. It gets only addresses, and what the row's section
 * prints.
 */
final class SpringBoot implements Platform {

    static final String DATABASE = "spring.datasource.url";

    /**
     * The modules of Spring Boot that an application has only if it has this address. All rows share one class path.
     */
    private static final Map<String, String> MODULES = Map.of(
            DATABASE,
            "jdbc|hibernate|data",
            "spring.artemis.broker-url",
            "artemis|jms",
            "spring.rabbitmq.port",
            "rabbitmq");

    @EnableAutoConfiguration
    static class Shop {}

    @Override
    public Member start(Application application, String nodes, boolean startsRoutes) {
        Map<String, String> properties = LeaderChangeDrill.properties(nodes);
        properties.put("camel.cluster.redlock.key-prefix", "redlock:");
        properties.putAll(addresses(application));
        properties.putAll(application.row().springProperties());
        properties.putAll(application.properties());
        properties.put("spring.autoconfigure.exclude", unusedConfigurations(properties));
        properties.put("camel.main.auto-startup", Boolean.toString(startsRoutes));
        SpringApplication boot = new SpringApplication(Shop.class);
        boot.setBannerMode(Banner.Mode.OFF);
        boot.addInitializers((GenericApplicationContext beans) -> addBeans(application, beans));
        ConfigurableApplicationContext member =
                boot.run(properties.entrySet().stream().map(each -> "--" + each).toArray(String[]::new));
        return new Member(member.getBean(CamelContext.class), member);
    }

    private static Map<String, String> addresses(Application application) {
        return switch (application.row().scheme()) {
            case "sql", "jpa" -> Map.of(DATABASE, Postgres.url(portOf(application)));
            // The jars of the test's broker would make each member start its own.
            case "jms" ->
                Map.of(
                        "spring.artemis.broker-url",
                        JmsSource.url(portOf(application)),
                        "spring.artemis.embedded.enabled",
                        "false");
            case "spring-rabbitmq" -> Map.of("spring.rabbitmq.host", HOST, "spring.rabbitmq.port", "${port}");
            default -> Map.of();
        };
    }

    private static String unusedConfigurations(Map<String, String> properties) {
        String modules = MODULES.keySet().stream()
                .filter(address -> !properties.containsKey(address))
                .map(MODULES::get)
                .collect(Collectors.joining("|"));
        return ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
                .filter(name -> name.matches("org\\.springframework\\.boot\\.(" + modules + ")\\..*"))
                .collect(Collectors.joining(","));
    }

    private static void addBeans(Application application, GenericApplicationContext beans) {
        String scheme = application.row().scheme();
        beans.registerBean(RouteBuilder.class, application::routes);
        application.guidesComponent().ifPresent(own -> beans.registerBean(scheme, Component.class, () -> own));
        if (scheme.equals("aws2-s3")) {
            beans.registerBean("s3", S3Client.class, () -> S3Server.newClient(portOf(application)));
        } else if (scheme.equals("spring-rabbitmq")) {
            beans.registerBean("requeue", RetryOperationsInterceptor.class, SpringBoot::requeue);
        }
    }

    /**
     * camel-spring-rabbitmq 4.17.0 wants the type that the builder returned before Spring AMQP 4, so the page's bean
     * gets a shell.
     */
    private static RetryOperationsInterceptor requeue() {
        var requeue = RetryInterceptorBuilder.stateless()
                .recoverer(new ImmediateRequeueMessageRecoverer())
                .build();
        return new RetryOperationsInterceptor() {
            @Override
            public Object invoke(MethodInvocation delivery) throws Throwable {
                return requeue.invoke(delivery);
            }
        };
    }

    private static int portOf(Application application) {
        return Integer.parseInt(application.properties().get("port"));
    }
}
