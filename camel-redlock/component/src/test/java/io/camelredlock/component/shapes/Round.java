// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.shapes;

import static io.camelredlock.core.harness.Patience.PATIENCE;

import io.camelredlock.component.shapes.ShapeCase.Ending;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.RedisNodes;
import jakarta.jms.ConnectionFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Two members on one Redis that play many cases at once. When all other cases are over and those with a stop are in
 * the middle of their work, the first member stops. A round therefore has only one kind of stop.
 */
final class Round implements AutoCloseable {

    final RedisNodes nodes = RedisNodes.start(1);
    final ExecutorService threads = Executors.newCachedThreadPool();
    final Effects effects;

    /** The engine with which the referee frees leases and takes permits. It is not under test, so it is patient. */
    final Redlock operator;

    private final List<ShapeCase> cases;
    private final Map<String, Member> members = new ConcurrentHashMap<>();
    private final CountDownLatch readyToStop;

    Round(List<ShapeCase> cases, ConnectionFactory broker) {
        this.cases = cases;
        effects = new Effects(broker);
        operator = JedisRedlock.connect(
                JedisOptions.builder().nodes(nodes.addresses()).build(),
                RedlockOptions.builder().nodeTimeout(Duration.ofMillis(2_500)).build());
        readyToStop = new CountDownLatch(cases.size());
    }

    Member first() {
        return members.get("first");
    }

    Member second() {
        return members.get("second");
    }

    Member memberOf(int delivery) {
        return delivery == Ledger.FIRST ? first() : second();
    }

    /**
     * Returns the broken promises of each case.
     *
     */
    Map<ShapeCase, List<String>> play() throws Exception {
        List<Ledger> ledgers =
                cases.stream().map(played -> new Ledger(played, this)).toList();
        members.put("first", new Member(nodes, "first", effects, ledgers));
        for (ShapeCase played : cases) {
            Referee.until("the first member leads", () -> played.feature() != Feature.MASTER || first().leads(played));
        }
        members.put("second", new Member(nodes, "second", effects, ledgers));
        Map<ShapeCase, Future<List<String>>> judging = new HashMap<>();
        for (Ledger ledger : ledgers) {
            Referee referee = new Referee(ledger, this, readyToStop::countDown);
            judging.put(ledger.played, threads.submit(referee::judge));
        }
        readyToStop.await();
        stopFirst(cases.stream().anyMatch(played -> played.ending() == Ending.FORCED_STOP));
        Map<ShapeCase, List<String>> verdicts = new HashMap<>();
        for (ShapeCase played : cases) {
            verdicts.put(played, judging.get(played).get());
        }
        return verdicts;
    }

    private void stopFirst(boolean forced) {
        first().context()
                .getShutdownStrategy()
                .setTimeout(forced ? 1 : PATIENCE.multipliedBy(2).toSeconds());
        if (forced) {
            first().context().getExecutorServiceManager().setShutdownAwaitTermination(10);
        }
        first().context().stop();
    }

    @Override
    public void close() {
        members.values().forEach(member -> member.context().stop());
        threads.shutdownNow();
        operator.close();
        effects.close();
        nodes.close();
    }
}
