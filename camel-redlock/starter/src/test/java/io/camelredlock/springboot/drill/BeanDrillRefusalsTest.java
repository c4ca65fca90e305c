// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.drill;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.camelredlock.springboot.WithLock;
import io.camelredlock.testkit.BeanDrill;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the drill refuses before it starts anything. */
final class BeanDrillRefusalsTest {

    @Retention(RetentionPolicy.RUNTIME)
    @WithLock("composed")
    @interface Locked {}

    abstract static class Handler<T> {

        @WithLock("inherited")
        public abstract void handle(T item);
    }

    static class Orders extends Handler<String> {

        @Override
        public void handle(String item) {}

        @Locked
        public void composed() {}

        public void plain() {}

        @WithLock("order")
        public void change(int id) {}

        public void change(String id) {}

        @WithLock(value = "partner", permits = 3)
        public void export() {}
    }

    private static BeanDrill drill(String method) {
        return new BeanDrill(Bank.class, Orders.class, method);
    }

    @ParameterizedTest
    @CsvSource({
        "plain, Orders.plain has neither @OncePerTick nor @WithLock",
        "change, Orders.change is overloaded",
        "export, Orders.export has several permits",
        "missing, Orders has no method 'missing'"
    })
    void refusesAMethodThatItCannotJudge(String method, String cause) {
        assertThatIllegalArgumentException().isThrownBy(() -> drill(method)).withMessageContaining(cause);
    }

    @ParameterizedTest
    @ValueSource(strings = {"handle", "composed"})
    void findsAnAnnotationWhereTheStarterDoes(String method) {
        assertThatNoException().isThrownBy(() -> drill(method));
    }

    @ParameterizedTest
    @ValueSource(strings = {"server.port", "camel.cluster.redlock.nodes", "", "a=b"})
    void refusesAPropertyThatCannotWork(String name) {
        assertThatIllegalArgumentException().isThrownBy(() -> drill("handle").property(name, "1"));
    }

    @Test
    void refusesToListTheTicksOfAMethodThatIsNoJob() {
        assertThatIllegalStateException().isThrownBy(drill("handle")::ticks).withMessageContaining("runs no ticks");
    }

    @Test
    void refusesToRunWithoutACheckOrWithoutPatience() {
        assertThatIllegalStateException().isThrownBy(drill("handle")::run).withMessageContaining("has no check");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> drill("handle").patience(Duration.ZERO))
                .withMessageStartingWith("patience");
    }
}
