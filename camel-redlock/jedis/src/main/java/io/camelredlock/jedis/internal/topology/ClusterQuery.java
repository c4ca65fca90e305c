// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.internal.connection.ConnectionFailureText;
import io.camelredlock.jedis.internal.connection.CredentialsSource;
import io.camelredlock.jedis.internal.connection.MissingPermission;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.RedisCommand;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Asks one node of a Redis Cluster which masters own the three hash slots that act as our nodes.
 * {@link ClusterWitnesses} compares the answers, so that the member follows a fail-over. Confined to the thread that
 * polls that node.
 */
final class ClusterQuery implements WitnessPoller.Query<ClusterView> {

    private final boolean tls;
    private final CredentialsSource credentials;
    private String lastLayout = "";
    private @Nullable ClusterView lastView;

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
        String text = String.valueOf(SafeEncoder.encodeObject(reply));
        String layout = withoutPingTimes(text);
        if (lastView == null || !layout.equals(lastLayout)) {
            lastView = ClusterView.parse(text, tls);
            lastLayout = layout;
        }
        return lastView;
    }

    /**
     * Leaves out the fifth and sixth field of each line. The rest rarely changes, and parsing it costs far more than
     * this.
     */
    private static String withoutPingTimes(String reply) {
        StringBuilder rest = new StringBuilder(reply.length());
        reply.lines()
                .forEach(line -> rest.append(line.substring(0, afterFields(line, 4)))
                        .append(line.substring(afterFields(line, 6)))
                        .append('\n'));
        return rest.toString();
    }

    private static int afterFields(String line, int count) {
        int index = 0;
        for (int field = 0; field < count; field++) {
            index = line.indexOf(' ', index) + 1;
        }
        return index;
    }

    private static String explain(JedisDataException error) {
        if (error instanceof MissingPermission) {
            return "no permission: allow the ACL user +cluster|nodes";
        }
        return String.valueOf(error.getMessage()).contains("cluster support disabled")
                ? "it is not in cluster mode; write redis:// instead of redis-cluster://"
                : ConnectionFailureText.of(error);
    }
}
