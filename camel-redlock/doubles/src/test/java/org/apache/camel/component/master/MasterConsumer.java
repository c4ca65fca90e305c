// SPDX-License-Identifier: Apache-2.0
package org.apache.camel.component.master;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.camel.Consumer;
import org.apache.camel.Processor;
import org.apache.camel.StartupListener;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.cluster.CamelClusterMember;
import org.apache.camel.cluster.CamelClusterService;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.spi.ExecutorServiceManager;
import org.apache.camel.support.DefaultConsumer;
import org.apache.camel.support.service.ServiceHelper;
import org.apache.camel.support.task.BackgroundTask;
import org.apache.camel.support.task.TaskRunFailureException;
import org.apache.camel.support.task.Tasks;
import org.apache.camel.support.task.budget.Budgets;
import org.apache.camel.support.task.budget.TimeBudget;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A test double of the consumer that camel-master has since CAMEL-24626. It stands before the jar of 4.18.0 on the
 * class path, and has the names of the class and of the fields that the library reads.
 *
 * <p>It connects its delegate outside its lock, and shows it only afterwards. So neither a loss nor a stop waits for a
 * login. A login that ends too late shuts down its consumer, and with it the endpoint and the steps of the route.
 */
public class MasterConsumer extends DefaultConsumer {

    private static final Logger LOG = LoggerFactory.getLogger(MasterConsumer.class);

    private final MasterEndpoint master;
    private final CamelClusterService cluster;
    private final LeadershipListener listener = new LeadershipListener();
    private final Object guard = new Object();

    private volatile CamelClusterView view;
    private volatile ScheduledExecutorService leaderPool;
    private volatile Consumer delegatedConsumer;
    private boolean leadershipTaken;
    private Login login;

    public MasterConsumer(MasterEndpoint master, Processor steps, CamelClusterService cluster) {
        super(master, steps);
        this.master = master;
        this.cluster = cluster;
    }

    @Override
    protected void doStart() throws Exception {
        super.doStart();
        leaderPool = threads().newSingleThreadScheduledExecutor(this, "Leadership");
        view = cluster.getView(master.getNamespace());
        view.addEventListener(listener);
    }

    @Override
    protected void doStop() throws Exception {
        super.doStop();
        synchronized (guard) {
            giveUp(true);
        }
        CamelClusterView left = view;
        if (left != null) {
            left.removeEventListener(listener);
            cluster.releaseView(left);
            view = null;
        }
        threads().shutdown(leaderPool);
        dropDelegate();
    }

    private ExecutorServiceManager threads() {
        return master.getCamelContext().getExecutorServiceManager();
    }

    private void giveUp(boolean interrupts) {
        leadershipTaken = false;
        if (login != null) {
            login.task.cancel(interrupts);
            login = null;
        }
    }

    private void dropDelegate() {
        ServiceHelper.stopAndShutdownServices(delegatedConsumer, master.getEndpoint());
        delegatedConsumer = null;
    }

    private final class LeadershipListener implements CamelClusterEventListener.Leadership {

        @Override
        public void leadershipChanged(CamelClusterView changed, CamelClusterMember leader) {
            if (isRunAllowed()) {
                synchronized (guard) {
                    follow(changed.getLocalMember().isLeader());
                }
            }
        }

        private void follow(boolean leads) {
            if (leads) {
                leadershipTaken = true;
                if (delegatedConsumer == null && (login == null || login.scheduled.isDone())) {
                    login = new Login();
                }
            } else {
                giveUp(false);
                if (delegatedConsumer != null) {
                    dropDelegate();
                }
            }
        }
    }

    /** The attempts to start one consumer. It is created under the guard, so no attempt sees it half built. */
    private final class Login {

        private final int limit = master.getComponent().getBackOffMaxAttempts();
        private final BackgroundTask task;
        private final Future<?> scheduled;
        private Consumer created;
        private int failures;

        Login() {
            TimeBudget attempts = Budgets.iterationTimeBudget()
                    .withUnlimitedDuration()
                    .withMaxIterations(limit)
                    .withInitialDelay(Duration.ofSeconds(1))
                    .withInterval(Duration.ofMillis(master.getComponent().getBackOffDelay()))
                    .build();
            task = Tasks.backgroundTask()
                    .withBudget(attempts)
                    .withScheduledExecutor(leaderPool)
                    .build();
            scheduled = task.schedule(master.getCamelContext(), this::attempt);
        }

        private boolean attempt() {
            synchronized (guard) {
                if (!leadershipTaken || delegatedConsumer != null) {
                    return true;
                }
            }
            connect();
            synchronized (guard) {
                if (leadershipTaken && isRunAllowed()) {
                    delegatedConsumer = created;
                    task.cancel(false);
                } else {
                    ServiceHelper.stopAndShutdownServices(created, master.getEndpoint());
                }
            }
            return true;
        }

        private void connect() {
            try {
                if (created == null) {
                    created = master.getEndpoint().createConsumer(getProcessor());
                    if (created instanceof StartupListener timer) {
                        master.getCamelContext().addStartupListener(timer);
                    }
                }
                ServiceHelper.startService(master.getEndpoint(), created);
            } catch (Exception failed) {
                getExceptionHandler().handleException("The delegate did not start", failed);
                if (++failures == limit) {
                    LOG.error("The double of camel-master gives up after {} attempts", failures);
                }
                throw new TaskRunFailureException(failed);
            }
        }
    }
}
