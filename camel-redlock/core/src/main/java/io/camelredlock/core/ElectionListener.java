// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import java.util.Optional;

/**
 * Receives the events of an election on the callback executor, in order and one at a time.
 *
 * <p>A call that blocks delays the next one. Start the leader's work in {@link #gained} but run it elsewhere, or
 * {@link #lost} cannot reach you.
 */
public interface ElectionListener {

    /** This member has become the leader. The state may have changed again since; ask the election. */
    default void gained(LeaderElection election) {}

    /** This member no longer leads. */
    default void lost(LeaderElection election, Loss loss) {}

    /** Another member leads now, or no leader is known. */
    default void leaderChanged(LeaderElection election, Optional<String> leader) {}
}
