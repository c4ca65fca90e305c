// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

/**
 * One node's answer in a round.
 *
 * @param node the node's name
 * @param kind how the answer counts
 * @param answer the answer; a failed one if the node did not answer in time
 */
public record Vote(String node, Kind kind, Answer answer) {

    /** How a vote counts. A missing answer is neither a grant nor a refusal. */
    public enum Kind {
        /** The node agreed. */
        GRANTED,
        /** Somebody else holds a resource. */
        HELD,
        /** Our token owns nothing on the node. */
        LOST,
        /** The node must not vote. */
        INELIGIBLE,
        /** The command failed on the node or on its way there. */
        FAILED,
        /** The node did not answer in time. */
        UNANSWERED
    }

    @Override
    public String toString() {
        return switch (kind) {
            case GRANTED -> node + " agreed";
            case HELD ->
                node
                        + (answer.isClaim() ? " is claimed" : " is held")
                        + (answer.holder().isEmpty() ? "" : " by " + LogEscaping.of(answer.holder()));
            case LOST -> node + ": " + lostReason();
            case INELIGIBLE, FAILED, UNANSWERED -> node + ": " + LogEscaping.of(answer.reason());
        };
    }

    private String lostReason() {
        return switch (answer.reason()) {
            case Answer.ABSENT -> "the key is absent, or the node's data set has changed";
            case Answer.OTHER -> "another holder has the key";
            case Answer.FORCED -> "forced release";
            default -> answer.reason();
        };
    }
}
