// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

/**
 * The unguessable value that names the holder on the nodes: 128 random bits, new for every attempt (S-A1, S-N1).
 *
 * <p>Whoever knows it can release the lease, so it never appears in a log: {@link #toString()} hides it.
 *
 * @param value 32 hexadecimal digits
 */
public record Token(String value) {

    @Override
    public String toString() {
        return "Token[hidden]";
    }
}
