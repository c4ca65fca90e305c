// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import io.camelredlock.core.Loss;
import java.util.concurrent.CompletableFuture;

/**
 * Where a lease stands. {@link LeaseState} makes the transitions. Immutable.
 *
 * <pre>
 * Pending   the holder gets the lease, after any wait and MINT           Valid
 * Pending   the deadline, a refusal, or the caller gives up              Ended
 * Valid     the deadline, if {@link DoubtRule} allows a doubt            InDoubt
 * Valid     any other deadline, a refusal, a release, a hand-over        Ended
 * InDoubt   a quorum resumes or extends the lease                        Valid
 * InDoubt   a refusal, a getter, a release, or the rule's limit          Ended
 * </pre>
 */
sealed interface LeasePhase {

    /** When the nodes may begin to grant the resources to others, on the engine's ticker. */
    long deadline();

    /** An attempt has the keys, and keeps them alive. Nobody works yet. */
    record Pending(long deadline) implements LeasePhase {}

    /** The holder may work until the deadline. */
    record Valid(long deadline) implements LeasePhase {}

    /** The deadline has passed, and the work pauses until {@code over} completes with the next transition (S-J0). */
    record InDoubt(long deadline, CompletableFuture<?> over) implements LeasePhase {}

    /** The lease never becomes valid again. */
    record Ended(long deadline, Loss loss) implements LeasePhase {}
}
