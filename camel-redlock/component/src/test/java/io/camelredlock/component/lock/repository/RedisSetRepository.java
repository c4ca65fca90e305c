// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import org.apache.camel.spi.IdempotentRepository;
import org.apache.camel.support.service.ServiceSupport;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/**
 * The logic of Camel's {@code SpringRedisIdempotentRepository} on Jedis, for comparison: a key enters one Redis set
 * before the work starts, and {@code confirm} does nothing. One atomic SADD replaces Camel's SISMEMBER and SADD, which
 * favours Camel's side.
 */
final class RedisSetRepository extends ServiceSupport implements IdempotentRepository {

    private static final String SET = "orders";

    private final Jedis jedis;

    RedisSetRepository(String address) {
        jedis = new Jedis(HostAndPort.from(address));
    }

    @Override
    public synchronized boolean add(String key) {
        return jedis.sadd(SET, key) == 1;
    }

    @Override
    public synchronized boolean contains(String key) {
        return jedis.sismember(SET, key);
    }

    @Override
    public synchronized boolean remove(String key) {
        return jedis.srem(SET, key) == 1;
    }

    @Override
    public boolean confirm(String key) {
        return true;
    }

    @Override
    public synchronized void clear() {
        jedis.del(SET);
    }
}
