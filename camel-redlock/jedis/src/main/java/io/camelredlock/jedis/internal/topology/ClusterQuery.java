// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.internal.connection.Cause;
import io.camelredlock.jedis.internal.connection.CredentialsSource;
import io.camelredlock.jedis.internal.connection.MissingPermission;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.RedisCommand;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/** Asks one node of a Redis Cluster for the owners of all cells. Confined to the thread of its witness. */
final class ClusterQuery implements Witness.Query<ClusterView> {

    private final boolean tls;
    private final CredentialsSource credentials;

    ClusterQuery(boolean tls, CredentialsSource credentials) {
        this.tls = tls;
        this.credentials = credentials;
    }

    @Override
    public void greet(NodeConnection connection) {
        connection.authenticate(credentials.fetch()).ifPresent(refusal -> {
            throw refusal;
        });
    }

    @Override
    public ClusterView ask(NodeConnection connection, long askedNanos) {
        connection.authenticate(credentials.latest());
        connection.send(RedisCommand.CLUSTER, "NODES");
        connection.flush();
        Object reply = connection.read();
        if (reply instanceof JedisDataException error) {
            throw new JedisConnectionException(explain(error));
        }
        return ClusterView.parse(String.valueOf(SafeEncoder.encodeObject(reply)), tls);
    }

    private static String explain(JedisDataException error) {
        if (error instanceof MissingPermission) {
            return "no permission: allow the ACL user +cluster|nodes";
        }
        return String.valueOf(error.getMessage()).contains("cluster support disabled")
                ? "it is not in cluster mode; write redis:// instead of redis-cluster://"
                : Cause.of(error);
    }
}
