// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.mutation;

/**
 * One replacement in the source of a type. Mutating sources keeps test switches out of the product.
 *
 * @param detectedBy the takeover mode whose random schedules must detect the bug, or {@code Class#method} of a test
 */
record Mutation(String name, String type, String before, String after, String detectedBy) {

    String file() {
        return type + ".java";
    }

    /** Fails unless the source contains the text exactly once. */
    String mutate(String source) {
        int at = source.indexOf(before);
        if (at < 0 || source.indexOf(before, at + 1) >= 0) {
            throw new IllegalStateException(file() + " must contain once: " + before);
        }
        return source.replace(before, after);
    }

    @Override
    public String toString() {
        return name;
    }
}
