// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.support.options;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockEndpoint;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.main.Main;
import org.apache.camel.spi.PropertyConfigurerGetter;
import org.apache.camel.support.PropertyBindingSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Turkish lowers "I" to a letter without a dot, and its variant here has other digits too. The application has a JVM of
 * its own, because classes may convert text while they are loaded.
 */
@Tag("thorough")
final class TurkishLocaleIT {

    @Test
    void optionsWithACapitalIArriveAndALockIsTaken() {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (RedisNodes nodes = RedisNodes.start(1);
                JvmProcess application = JvmProcess.of(Application.class)
                        .jvmOptions("-Duser.language=tr", "-Duser.extensions=u-nu-arab")
                        .arguments(nodes.addresses())
                        .onLine(lines::add)
                        .start()) {
            assertThat(application.awaitExit(PATIENCE)).hasValue(0);
        }

        assertThat(lines)
                .containsSubsequence(
                        "isTurkish=true",
                        "hasOtherDigits=true",
                        "clusterId=blue",
                        "memberId=first",
                        "failIfNotAcquired=false",
                        "acquired=true");
    }

    static final class Application {

        public static void main(String[] arguments) {
            try {
                run(arguments[0]);
            } catch (Exception failure) {
                System.out.println(failure);
            } finally {
                Runtime.getRuntime().halt(0); // Camel's shutdown hook would wait for Main.run
            }
        }

        private static void run(String nodes) throws Exception {
            System.out.println(
                    "isTurkish=" + "I".toLowerCase(Locale.getDefault()).equals("\u0131"));
            System.out.println("hasOtherDigits=" + "%d".formatted(1).equals("\u0661"));
            Main main = new Main();
            main.addInitialProperty("camel.component.redlock.nodes", nodes);
            main.addInitialProperty("camel.component.redlock.key-prefix", "redlock:");
            main.addInitialProperty("camel.component.redlock.cluster-id", "blue");
            main.addInitialProperty("camel.component.redlock.MEMBERID", "first");
            main.configure()
                    .addLambdaRouteBuilder(routes -> routes.from("direct:in").to("redlock:orders"));
            main.start();
            CamelContext context = main.getCamelContext();

            RedlockComponent component = context.getComponent("redlock", RedlockComponent.class);
            PropertyConfigurerGetter options = (PropertyConfigurerGetter) component.getComponentPropertyConfigurer();
            System.out.println("clusterId=" + options.getOptionValue(component, "clusterId", true));
            System.out.println("memberId=" + options.getOptionValue(component, "memberId", true));

            RedlockEndpoint endpoint = context.getEndpoint("redlock:stock", RedlockEndpoint.class);
            PropertyBindingSupport.build()
                    .withConfigurer(component.getEndpointPropertyConfigurer())
                    .withIgnoreCase(true)
                    .withReflection(false)
                    .withMandatory(true)
                    .withProperty("failIfNotAcquired", "false")
                    .withCamelContext(context)
                    .withTarget(endpoint)
                    .bind();
            System.out.println("failIfNotAcquired=" + endpoint.isFailIfNotAcquired());

            Exchange done =
                    context.createFluentProducerTemplate().to("direct:in").send();
            System.out.println("acquired=" + done.getMessage().getHeader(RedlockConstants.ACQUIRED));
        }
    }
}
