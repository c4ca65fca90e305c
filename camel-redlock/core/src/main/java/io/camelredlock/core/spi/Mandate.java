// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

import io.camelredlock.core.Takeover;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The evidence that the answering server is the only master of its node. Immutable.
 *
 * @param askedNanos the engine's ticker when the client began to ask the witnesses, which are the Sentinels or cluster
 *     nodes that named this server as the master (S-M1). The vote supports a lease for at most {@code maxTtl} from then
 *     (S-M2). Empty if the node has no witnesses
 * @param predecessorLag how long other clients may still get votes from the server that this one replaced. A new holder
 *     waits that much longer for this incarnation (S-D3)
 * @param suspicion why the client assumes such a server although this one shows no promotion, in words an operator can
 *     act on; else empty
 * @param confirmation present if the member takes part in a roll call: see {@link Takeover#ROLL_CALL}
 */
public record Mandate(
        OptionalLong askedNanos, Duration predecessorLag, String suspicion, Optional<Confirmation> confirmation) {

    /**
     * The evidence for a plain server that needs no Sentinels or cluster nodes to vouch for it, and replaced no other
     * server.
     */
    public static final Mandate PERMANENT = new Mandate(OptionalLong.empty(), Duration.ZERO);

    /** Creates a mandate without a suspicion or a confirmation. */
    public Mandate(OptionalLong askedNanos, Duration predecessorLag) {
        this(askedNanos, predecessorLag, "", Optional.empty());
    }

    /** Returns a copy with this confirmation. */
    public Mandate confirmedBy(Confirmation check) {
        return new Mandate(askedNanos, predecessorLag, suspicion, Optional.of(check));
    }
}
