// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.core.RedlockException;
import io.camelredlock.examples.failover.Recording.Event;
import io.camelredlock.examples.failover.Recording.Kind;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.main.BaseMainSupport;
import org.apache.camel.main.MainListenerSupport;
import org.awaitility.core.ConditionFactory;

/**
 * Runs inside a member: reports its leadership on standard output and reads the story's commands from standard input.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The reports run until the JVM exits.
final class Probe extends MainListenerSupport {

    /** Stalls the next tick between the leadership check and the append. */
    static final String STALL = "stall";

    /** Reports whether the member leads, and ends a stall. */
    static final String ASK = "ask";

    /** Pauses the namespace on all members, and reports when its work has stopped. */
    static final String PAUSE = "pause";

    static final String RESUME = "resume";

    private final RedlockClusterService cluster;
    private final Duration stepDownMargin;
    private volatile CountDownLatch stall = new CountDownLatch(0);
    private long token;
    private long validUntil;

    Probe(RedlockClusterService cluster, Duration stepDownMargin) {
        this.cluster = cluster;
        this.stepDownMargin = stepDownMargin;
    }

    void stallIfAsked() throws InterruptedException {
        if (stall.getCount() > 0) {
            report(Kind.STALLED);
            stall.await();
        }
    }

    @Override
    public void afterStart(BaseMainSupport main) {
        try {
            report(Kind.RUNNING);
            RedlockClusterView view = cluster.getView("orders").unwrap(RedlockClusterView.class);
            view.addEventListener((CamelClusterEventListener.Leadership) (changed, leader) -> observe(view));
            cluster.releaseView(view); // only the route keeps the member in the election
            main.getCamelContext()
                    .getExecutorServiceManager()
                    .newSingleThreadScheduledExecutor(this, "probe")
                    .scheduleWithFixedDelay(() -> observe(view), 0, 20, TimeUnit.MILLISECONDS);
            Thread commands = new Thread(() -> readCommands(view), "commands");
            commands.setDaemon(true); // nothing interrupts a read from standard input
            commands.start();
        } catch (Exception e) {
            throw new IllegalStateException("could not observe the namespace orders", e);
        }
    }

    @Override
    public void beforeStop(BaseMainSupport main) {
        report(Kind.STOPPING);
    }

    private synchronized void observe(RedlockClusterView view) {
        // The clock is read first: a freeze between the two reads must not make the lease look longer.
        long until = System.nanoTime() + view.remaining().plus(stepDownMargin).toNanos();
        long current = view.getLocalMember().isLeader() ? view.fencingToken().orElse(0) : 0;
        boolean changed = current != token;
        if (changed && token != 0) {
            report(Kind.LOST);
        }
        token = current;
        if (current != 0 && (changed || until - validUntil > 1_000_000)) {
            validUntil = until;
            report(changed ? Kind.GAINED : Kind.EXTENDED);
        }
    }

    private void readCommands(RedlockClusterView view) {
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(command -> {
                    switch (command) {
                        case STALL -> stall = new CountDownLatch(1);
                        case PAUSE -> pause();
                        case RESUME -> operator().resume("orders");
                        default -> {
                            report(view.getLocalMember().isLeader() ? Kind.LEADS : Kind.FOLLOWS);
                            stall.countDown();
                        }
                    }
                });
    }

    /** An operator sends the same requests over HTTP or JMX, and repeats those that Redis has not answered. */
    private void pause() {
        ConditionFactory patiently =
                MemberProcesses.await("orders is paused").ignoreExceptionsInstanceOf(RedlockException.class);
        patiently.untilAsserted(() -> operator().pause("orders", "maintenance of the ledger", "1h"));
        patiently.until(() -> "paused".equals(operator().pauseStatus("orders").get("state")));
        report(Kind.PAUSED);
    }

    private RedlockAdmin operator() {
        return new RedlockAdmin(cluster.getCamelContext(), null, "the example");
    }

    private synchronized void report(Kind kind) {
        System.out.println("EVENT " + kind + " " + System.nanoTime() + " " + token + " " + validUntil);
    }

    static Optional<Event> parse(String member, String line) {
        return Optional.of(line.split(" "))
                .filter(words -> words.length == 5 && words[0].equals("EVENT"))
                .map(words -> new Event(
                        member,
                        Kind.valueOf(words[1]),
                        Long.parseLong(words[2]),
                        Long.parseLong(words[3]),
                        Long.parseLong(words[4])));
    }
}
