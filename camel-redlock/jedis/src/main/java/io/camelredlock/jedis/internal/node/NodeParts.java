// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.jedis.internal.connection.TroubleLog;
import io.camelredlock.jedis.internal.data.PeerSettings;
import io.camelredlock.jedis.internal.script.NodeSettings;
import io.camelredlock.jedis.internal.script.ScriptCalls;

/**
 * What the thread of one node works with.
 *
 * @param settings of all nodes of the engine
 * @param handshake how a connection to this node begins
 * @param intake where its calls come from
 * @param callbacks where its answers go
 * @param subscriptions the other connection, which it tends
 * @param scripts what is said
 * @param notes whether its clients differ
 * @param trouble what operators are told
 * @param grants whether it grants
 * @param patience when a late connection is replaced
 */
public record NodeParts(
        NodeSettings settings,
        Handshake handshake,
        CallQueue intake,
        Callbacks callbacks,
        Subscriptions subscriptions,
        ScriptCalls scripts,
        PeerSettings notes,
        TroubleLog trouble,
        GrantCheck grants,
        Patience patience) {

    long now() {
        return settings.ticker().nanosNotAhead();
    }
}
