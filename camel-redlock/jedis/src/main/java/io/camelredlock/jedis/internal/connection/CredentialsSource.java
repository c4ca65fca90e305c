// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import io.camelredlock.core.spi.Ticker;
import io.camelredlock.jedis.JedisOptions;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.RedisCredentials;
import redis.clients.jedis.RedisCredentialsProvider;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * The current credentials of an engine. Only this class calls the user's provider, on a thread of its own, so a slow or
 * failing provider delays no lock. Safe for use by several threads.
 */
public final class CredentialsSource {

    private static final Duration PERIOD = Duration.ofSeconds(5);

    private final @Nullable RedisCredentialsProvider provider;
    private final long waitNanos;
    private final Ticker ticker;
    private final Poller poller;
    private final ProblemLog log = new ProblemLog("The credentialsProvider", "failed", "works again");
    private volatile CountDownLatch nextCall = new CountDownLatch(1);
    private volatile @Nullable Credentials latest;
    private volatile String state = "has not answered yet";

    public CredentialsSource(JedisOptions options, Executor threads, Ticker ticker) {
        this.provider = options.credentialsProvider();
        this.waitNanos = options.connectTimeout().toNanos() / 2;
        this.ticker = ticker;
        this.latest = provider == null ? new Credentials(options.username(), options.password()) : null;
        this.poller = new Poller(threads, PERIOD, this::poll);
    }

    /** Asks the provider for a new connection. Falls back to its previous answer if it fails or is slow. */
    public Credentials fetch() {
        CountDownLatch call = nextCall;
        if (provider != null && !poller.isClosed()) {
            poller.hurry();
            try {
                call.await(waitNanos, TimeUnit.NANOSECONDS);
            } catch (InterruptedException _) {
                // An interrupt only shortens the wait; the calling thread runs until its node is closed.
            }
        }
        return latest();
    }

    /**
     * Returns the provider's latest answer without waiting.
     *
     * @throws JedisConnectionException if it has never answered
     */
    public Credentials latest() {
        Credentials known = latest;
        if (known == null) {
            throw new JedisConnectionException("the credentialsProvider " + state);
        }
        return known;
    }

    public void close() {
        poller.close();
        nextCall.countDown();
    }

    private void poll() {
        CountDownLatch call = nextCall;
        nextCall = new CountDownLatch(1);
        try {
            ask(Objects.requireNonNull(provider));
        } catch (Exception | Error failure) {
            // Polling goes on. The log omits the message, which may contain a secret.
            failed("it threw " + failure.getClass().getName());
        } finally {
            call.countDown();
        }
    }

    private void failed(String cause) {
        state = "failed: " + cause;
        log.failing(cause, ticker.nanosNotAhead());
    }

    private void ask(RedisCredentialsProvider source) {
        source.prepare();
        try {
            RedisCredentials given = source.get();
            char[] password = given == null ? null : given.getPassword();
            if (given == null || password == null || password.length == 0) {
                failed("it returned no password");
            } else {
                latest = new Credentials(Objects.requireNonNullElse(given.getUser(), ""), new String(password));
                log.over();
            }
        } finally {
            source.cleanUp();
        }
    }
}
