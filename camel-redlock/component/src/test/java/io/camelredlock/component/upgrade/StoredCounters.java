// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.upgrade;

import static io.camelredlock.component.upgrade.StoredDataMember.report;
import static io.camelredlock.core.harness.Patience.PATIENCE;

import io.camelredlock.component.RedlockLeadershipPolicy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.camel.builder.RouteBuilder;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/**
 * The fencing counters of a lock and of a leadership. Tokens follow the clock, so they would rise even if a counter
 * were lost. The writer therefore begins with counters that are an hour ahead.
 */
final class StoredCounters implements StoredData {

    private static final int TOKENS_PER_MILLI = 1024;

    private final StoredDataMember member;
    private final CompletableFuture<Long> term = new CompletableFuture<>();
    private final long ahead = (System.currentTimeMillis() + Duration.ofHours(1).toMillis()) * TOKENS_PER_MILLI;

    StoredCounters(StoredDataMember member, boolean writes) throws Exception {
        this.member = member;
        if (writes) {
            try (Jedis redis = new Jedis(HostAndPort.from(member.nodes))) {
                redis.hset("{redlock:stock}:meta", "c", Long.toString(ahead));
                redis.hset("{redlock-leader:orders}:meta", "c", Long.toString(ahead));
            }
        }
        RouteBuilder.addRoutes(member.camel, r -> {
            r.from("master:orders:timer:orders?period=200")
                    .routePolicy(new RedlockLeadershipPolicy())
                    .process(exchange -> term.complete(exchange.getProperty("CamelRedlockFencingToken", Long.class)));
            r.from("direct:stock").to("redlock:stock?timeout=60s").setBody(r.header("CamelRedlockFencingToken"));
        });
    }

    @Override
    public void write() throws Exception {
        note("lock", tokenOfLock());
        note("leadership", tokenOfLeadership());
    }

    @Override
    public void read() throws Exception {
        check("lock", tokenOfLock());
        check("leadership", tokenOfLeadership());
    }

    private long tokenOfLock() {
        return member.camel.createProducerTemplate().requestBody("direct:stock", "", Long.class);
    }

    private long tokenOfLeadership() throws Exception {
        return term.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    private void note(String kind, long token) {
        if (token <= ahead) {
            throw new IllegalStateException("The writer has not read the counter of the " + kind + ".");
        }
        member.notes.setProperty(kind, Long.toString(token));
    }

    private void check(String kind, long token) {
        report("counter of a " + kind, token > Long.parseLong(member.notes.getProperty(kind)), token);
    }
}
