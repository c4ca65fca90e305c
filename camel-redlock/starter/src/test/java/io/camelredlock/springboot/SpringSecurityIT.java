// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import io.camelredlock.testkit.RedisNodes;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Users log in over HTTP, and Spring Security passes each on to new threads. The first request creates the component.
 */
@Tag("slow")
@Tag("lengthy")
@Tag("camel-contract")
@Isolated("It changes the strategy of Spring Security for the whole JVM")
final class SpringSecurityIT {

    private static final InheritableThreadLocal<String> STAGE = new InheritableThreadLocal<>();
    private static final String NOBODY = "nobody in null, with the application's class loader";

    private final SecurityContextHolderStrategy usual = SecurityContextHolder.getContextHolderStrategy();
    private final HttpClient http = HttpClient.newHttpClient();

    @BeforeEach
    void inheritTheUser() {
        SecurityContextHolder.setStrategyName(SecurityContextHolder.MODE_INHERITABLETHREADLOCAL);
    }

    @AfterEach
    void restore() {
        SecurityContextHolder.setContextHolderStrategy(usual);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/lazy", "/asynchronous"})
    void workAfterALockNeverRunsAsAnotherUser(String firstRequest) throws Exception {
        STAGE.set("production"); // each test has a thread of its own
        try (RedisNodes redis = RedisNodes.start(1);
                ConfigurableApplicationContext spring = new SpringApplicationBuilder(
                                Shop.class, Stock.class, Orders.class)
                        .web(WebApplicationType.SERVLET)
                        .properties("server.address=127.0.0.1", "server.port=0")
                        .properties(
                                "camel.component.redlock.nodes=" + redis.addresses(),
                                "camel.component.redlock.key-prefix=redlock:")
                        .run()) {
            assertThat(spring.getBean(CamelContext.class).hasComponent("redlock"))
                    .isNull();

            get(spring, firstRequest, "ann");
            assertThat(answersToOthers(spring)).containsExactly(NOBODY);
            assertThat(get(spring, "/order", "bob")).startsWith("bob in production");

            get(spring, "/restart", "operator");
            assertThat(answersToOthers(spring)).containsExactly(NOBODY);
        }
    }

    /** A quick grant may leave even an asynchronous step on the thread of its caller. */
    private Set<String> answersToOthers(ConfigurableApplicationContext spring) throws Exception {
        Set<String> answers = new TreeSet<>();
        for (int i = 0; i < 20; i++) {
            String answer = get(spring, "/asynchronous", "user-" + i);
            if (!answer.startsWith("user-" + i + " ")) {
                answers.add(answer);
            }
        }
        return answers;
    }

    private String get(ConfigurableApplicationContext spring, String path, String user) throws Exception {
        String port = spring.getEnvironment().getRequiredProperty("local.server.port");
        String login = Base64.getEncoder().encodeToString((user + ":secret").getBytes(StandardCharsets.UTF_8));
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Authorization", "Basic " + login)
                .build();
        var response = http.send(request, BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    @EnableAutoConfiguration
    @EnableWebSecurity
    static class Shop extends RouteBuilder {

        @Override
        public void configure() {
            from("direct:order")
                    .recipientList(header("lock"))
                    .shareUnitOfWork()
                    .end()
                    .process(Shop::answer);
        }

        private static void answer(Exchange exchange) {
            Authentication user = SecurityContextHolder.getContext().getAuthentication();
            ClassLoader loader = Thread.currentThread().getContextClassLoader();
            ClassLoader own = exchange.getContext().getApplicationContextClassLoader();
            boolean isOfApplication = own.equals(loader) || own.equals(loader.getParent()); // Tomcat adds a child
            exchange.getMessage()
                    .setBody((user == null ? "nobody" : user.getName()) + " in " + STAGE.get() + ", with "
                            + (isOfApplication ? "the application's class loader" : loader.getClass()));
        }

        @Bean
        SecurityFilterChain logins(HttpSecurity security) throws Exception {
            return security.httpBasic(Customizer.withDefaults())
                    .authorizeHttpRequests(requests -> requests.anyRequest().authenticated())
                    .build();
        }

        @Bean
        UserDetailsService users() {
            return name -> User.withUsername(name).password("{noop}secret").build();
        }
    }

    @Lazy
    static class Stock {

        private final Redlock engine;

        Stock(Redlock engine) {
            this.engine = engine;
        }

        String member() {
            return engine.options().memberId();
        }
    }

    @RestController
    static class Orders {

        private final CamelContext camel;
        private final Stock stock;

        Orders(CamelContext camel, @Lazy Stock stock) {
            this.camel = camel;
            this.stock = stock;
        }

        @GetMapping("/lazy")
        String openTheEngine() {
            return stock.member();
        }

        @GetMapping("/order")
        String order() throws Exception {
            return send("redlock:orders?timeout=60s");
        }

        @GetMapping("/asynchronous")
        String asynchronousOrder() throws Exception {
            return send("redlock:orders?timeout=60s&synchronous=false");
        }

        private String send(String lock) throws Exception {
            try (ProducerTemplate template = camel.createProducerTemplate()) {
                return Objects.requireNonNull(
                        template.requestBodyAndHeader("direct:order", "", "lock", lock, String.class));
            }
        }

        @GetMapping("/restart")
        String restart() {
            camel.stop();
            camel.start();
            return "restarted";
        }
    }
}
