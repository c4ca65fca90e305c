// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static io.camelredlock.springboot.job.JobMembers.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.springboot.CurrentTick;
import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.springboot.job.JobMembers.Noting;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.aopalliance.intercept.MethodInterceptor;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.health.HealthCheckRegistry;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.SimpleTransactionStatus;
import org.springframework.util.ReflectionUtils;

/** Which methods and which calls {@code @OncePerTick} locks, and what it says about the others. */
@Tag("slow")
@Tag("camel-contract")
final class DeclaredMethodsIT {

    @AutoClose
    private final JobMembers members = new JobMembers(1);

    static class Never extends Noting implements Runnable {

        @Override
        @Scheduled(fixedRate = 1, initialDelay = 1, timeUnit = TimeUnit.DAYS)
        @OncePerTick("never")
        public void run() {
            note("called, locked " + CurrentTick.find().isPresent());
        }
    }

    /** Its methods have the name of the one that they call, or another. */
    static class PlainCaller {

        @Autowired
        Never never;

        @Scheduled(initialDelay = 1)
        public void run() {
            never.run();
        }

        @Scheduled(initialDelay = 1)
        public void other() {
            never.run();
        }
    }

    static class LockedCaller extends Noting {

        @Autowired
        Never never;

        @Scheduled(fixedRate = 10_000, timeUnit = TimeUnit.DAYS)
        @OncePerTick("caller")
        public void run() {
            never.run();
            note("caller, locked " + CurrentTick.find().isPresent());
        }
    }

    static class BehindInterface extends Noting implements Runnable {

        @Override
        @Scheduled(fixedRate = 10_000, timeUnit = TimeUnit.DAYS)
        @OncePerTick("interface")
        public void run() {
            note("interface, locked " + CurrentTick.find().isPresent());
        }
    }

    static class JdkProxies implements BeanPostProcessor {

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            return bean instanceof BehindInterface ? new ProxyFactory(bean).getProxy() : bean;
        }
    }

    /** Replaces Spring's processor by one that puts a further proxy around ours, or hides Spring's runnable. */
    static class OwnProcessor extends ScheduledAnnotationBeanPostProcessor {

        @Override
        protected Runnable createRunnable(Object target, Method method, String qualifier) {
            if (target instanceof LockedCaller) {
                ProxyFactory outer = new ProxyFactory(target);
                outer.setProxyTargetClass(true);
                outer.addAdvice((MethodInterceptor) call -> call.proceed());
                return super.createRunnable(outer.getProxy(), method, qualifier);
            }
            Method invocable = AopUtils.selectInvocableMethod(method, target.getClass());
            ReflectionUtils.makeAccessible(invocable);
            return () -> ReflectionUtils.invokeMethod(invocable, target);
        }
    }

    static class WithOwnProcessor {

        @Bean
        static BeanFactoryPostProcessor replacement() {
            return beans -> {
                String name = beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, false, false)[0];
                ((BeanDefinitionRegistry) beans).removeBeanDefinition(name);
                ((BeanDefinitionRegistry) beans)
                        .registerBeanDefinition(name, new RootBeanDefinition(OwnProcessor.class));
            };
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {JobMembers.Application.class, WithOwnProcessor.class})
    void onlyTheSchedulersCallIsATick(Class<?> scheduling) {
        members.start(List.of(
                        scheduling,
                        Never.class,
                        PlainCaller.class,
                        LockedCaller.class,
                        BehindInterface.class,
                        JdkProxies.class))
                .getBean(Never.class)
                .run();

        members.awaitNotes("", 6);

        assertThat(members.notes)
                .hasSize(6)
                .containsOnly("called, locked false", "caller, locked true", "interface, locked true");
    }

    @EnableTransactionManagement(proxyTargetClass = true)
    static class NotingManager extends Noting implements PlatformTransactionManager {

        @Override
        public TransactionStatus getTransaction(TransactionDefinition definition) {
            note("begin, locked " + CurrentTick.find().isPresent());
            return new SimpleTransactionStatus();
        }

        @Override
        public void commit(TransactionStatus status) {
            note("commit, locked " + CurrentTick.find().isPresent());
        }

        @Override
        public void rollback(TransactionStatus status) {
            note("rollback");
        }
    }

    static class InTransaction extends Noting {

        @Scheduled(fixedRate = 10_000, timeUnit = TimeUnit.DAYS)
        @OncePerTick("transaction")
        @Transactional
        public void write() {
            note("work");
        }
    }

    @Test
    void theLockSurroundsTheTransactionOfTheMethod() {
        members.start(List.of(NotingManager.class, InTransaction.class));

        members.awaitNotes("", 3);

        assertThat(members.notes).containsExactly("begin, locked true", "work", "commit, locked true");
    }

    static class Tenant {

        @Scheduled(cron = "0 0 4 * * MON-FRI")
        @Scheduled(cron = "0 0 6 * * SAT,SUN")
        @OncePerTick(value = "import", perBean = true)
        void own() {}

        @Scheduled(cron = "${export.cron}")
        @OncePerTick("export")
        void shared() {}
    }

    static class Tenants {

        @Bean
        Tenant north() {
            return new Tenant();
        }

        @Bean
        Tenant south() {
            return new Tenant();
        }
    }

    static class Copied {

        @Scheduled(cron = "@daily")
        @OncePerTick("report")
        void sales() {}

        @Scheduled(cron = "@daily")
        @OncePerTick("report")
        void stock() {}
    }

    @Test
    void twoMethodsWithOneNameFailTheStart() {
        assertThatThrownBy(() -> members.start(Copied.class))
                .hasMessageContainingAll("'report'", "Copied.sales()", "Copied.stock()", "a name of its own");
    }

    @Test
    void twoBeansWithOneNameFailTheStartUnlessTheJobIsOff() {
        assertThatThrownBy(() -> members.start(Tenants.class, "export.cron=@daily"))
                .hasMessageContainingAll("'export'", "Tenant.shared() of the bean 'north'", "'south'", "perBean");

        CamelContext camel = members.start(Tenants.class, "export.cron=-").getBean(CamelContext.class);
        assertThat(new RedlockAdmin(camel, null, "a test").overview().toString())
                .contains("name=import-north", "name=import-south");
    }

    @Lazy
    static class LateCopy extends Noting {

        @Scheduled(fixedRate = 20)
        @OncePerTick("never")
        void run() {
            note("copy");
        }
    }

    @Test
    void aLazyBeanWithATakenNameIsRefusedAndItsJobEnds() {
        ConfigurableApplicationContext member = members.start(List.of(Never.class, LateCopy.class));

        assertThatThrownBy(() -> member.getBean(LateCopy.class)).hasMessageContaining("The job 'never'");

        MeterRegistry meters = member.getBean(MeterRegistry.class);
        long skipped = JobMembers.count(meters, JobMembers.SKIPPED);
        soon().until(() -> JobMembers.count(meters, JobMembers.SKIPPED) > skipped + 1);
        members.notes.clear();
        soon().until(() -> JobMembers.count(meters, JobMembers.SKIPPED) > skipped + 10);
        assertThat(members.notes).isEmpty();
        assertThat(health(member.getBean(CamelContext.class))).doesNotContain("duplicateJobs");
    }

    @Test
    void aRouteWithTheNameOfAMethodIsReported() throws Exception {
        CamelContext camel = members.start(Never.class).getBean(CamelContext.class);

        RouteBuilder.addRoutes(camel, r -> r.from("timer:t?delay=1h").to("redlock:never?operation=oncePerTick"));

        soon().untilAsserted(() -> assertThat(health(camel)).contains("duplicateJobs={never=[a route, "));
    }

    private static String health(CamelContext camel) {
        return HealthCheckRegistry.get(camel)
                .getCheck("redlock")
                .orElseThrow()
                .call()
                .getDetails()
                .toString();
    }

    static class Unscheduled {
        @OncePerTick("job")
        void work() {}
    }

    static class Asynchronous {
        @Async
        @Scheduled(cron = "@daily")
        @OncePerTick("job")
        void work() {}
    }

    static class WithResult {
        @Scheduled(cron = "@daily")
        @OncePerTick("job")
        String work() {
            return "done";
        }
    }

    static class FinalMethod {
        @Scheduled(cron = "@daily")
        @OncePerTick("job")
        final void work() {}
    }

    static final class FinalClass {
        @Scheduled(cron = "@daily")
        @OncePerTick("job")
        void work() {}
    }

    static class Mixed {
        @Scheduled(cron = "@daily")
        @Scheduled(fixedRate = 1_000)
        @OncePerTick("job")
        void work() {}
    }

    static class OneTime {
        @Scheduled(initialDelay = 1)
        @OncePerTick("job")
        void work() {}
    }

    static class BadAge {
        @Scheduled(cron = "@daily")
        @OncePerTick(value = "job", catchUp = "soon")
        void work() {}
    }

    @Test
    void eachRefusalNamesTheMethodAndTheWayOut() {
        Map.of(
                        Unscheduled.class,
                        "Add one",
                        Asynchronous.class,
                        "spring.task.scheduling.pool.size",
                        WithResult.class,
                        "Return void",
                        FinalMethod.class,
                        "Remove 'final'",
                        FinalClass.class,
                        "a class that is not final",
                        Mixed.class,
                        "Write each @Scheduled with cron",
                        OneTime.class,
                        "call Once.run",
                        BadAge.class,
                        "The attribute catchUp")
                .forEach((bean, advice) -> assertThatThrownBy(() -> members.start(bean))
                        .hasMessageContainingAll(bean.getSimpleName(), "work", advice));
        assertThatThrownBy(() -> members.start(Never.class, "camel.cluster.redlock.enabled=false"))
                .rootCause()
                .hasMessageContainingAll("Never.run()", "enabled=false", "nodes=embedded");
    }
}
