// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.camelredlock.core.LeaseLostException;
import io.camelredlock.testkit.RedisNodes;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.transaction.TransactionManager;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.connection.JmsResourceHolder;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The annotation lasts until the caller's commit, or warns and names a workaround that makes it last. */
@Tag("slow")
@Tag("camel-contract")
@Isolated
@ExtendWith(OutputCaptureExtension.class)
final class JmsAndJtaIT {

    private static final String WARNING = "the lock may end before the commit";

    private final RedisNodes nodes = RedisNodes.start(1);
    private final Shop shop = new Shop(nodes, List.of(Jta.class));

    static class Jta {
        @Bean
        TransactionManager narayana() {
            System.setProperty("CoordinatorEnvironmentBean.transactionStatusManagerEnable", "false");
            for (String store : List.of("", "communicationStore.", "stateStore.")) {
                System.setProperty("ObjectStoreEnvironmentBean." + store + "objectStoreDir", "target/narayana");
            }
            return com.arjuna.ats.jta.TransactionManager.transactionManager();
        }
    }

    @AfterEach
    void close() {
        try (nodes) {
            shop.close();
        }
    }

    @Test
    void aJmsManagerMustSynchronize(CapturedOutput log) {
        ConnectionFactory broker = mock(ConnectionFactory.class, RETURNS_MOCKS);
        JmsTransactionManager advised = new JmsTransactionManager(broker);
        advised.setTransactionSynchronization(JmsTransactionManager.SYNCHRONIZATION_ALWAYS);
        assertLastsUntilCommit(advised);
        assertThat(log).doesNotContain(WARNING);

        new TransactionTemplate(new JmsTransactionManager(broker)).executeWithoutResult(transaction -> callTwice());

        assertThat(log).containsOnlyOnce(WARNING).contains("Orders.locked", "SYNCHRONIZATION_ALWAYS");
    }

    @Test
    void aListenerWithoutAManagerWarnsOnlyIfItIsTransacted(CapturedOutput log) throws JMSException {
        Session session = mock(Session.class);
        TransactionSynchronizationManager.bindResource(this, new JmsResourceHolder(session));
        try {
            callTwice();
            assertThat(log).doesNotContain(WARNING);

            when(session.getTransacted()).thenReturn(true);
            callTwice();
            assertThat(log).containsOnlyOnce(WARNING);
        } finally {
            TransactionSynchronizationManager.unbindResource(this);
        }
    }

    @Test
    void aJtaTransactionMustBeginThroughSpring(CapturedOutput log) throws Exception {
        TransactionManager plain = shop.spring.getBean(TransactionManager.class);
        JtaTransactionManager advised = new JtaTransactionManager(plain);
        assertLastsUntilCommit(advised);
        assertThat(log).doesNotContain(WARNING);

        plain.begin();
        try {
            callTwice();
        } finally {
            plain.commit();
        }
        assertThat(log).containsOnlyOnce(WARNING).doesNotContain("Use @WithLock");

        assertThatThrownBy(() -> new TransactionTemplate(advised).executeWithoutResult(transaction -> {
                    callTwice();
                    shop.loseLocks();
                }))
                .isInstanceOf(LeaseLostException.class);
    }

    private void assertLastsUntilCommit(PlatformTransactionManager manager) {
        new TransactionTemplate(manager).executeWithoutResult(transaction -> {
            callTwice();
            assertThat(shop.key("7")).isPresent();
        });
        shop.awaitFree("7");
    }

    private void callTwice() {
        shop.orders.locked("7", () -> {});
        shop.orders.locked("7", () -> {});
    }
}
