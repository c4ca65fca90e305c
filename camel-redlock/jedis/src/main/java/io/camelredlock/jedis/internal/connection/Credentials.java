// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

/**
 * The arguments of {@code AUTH}. Immutable.
 *
 * @param username the ACL user; empty for the default user
 * @param password empty if the client does not authenticate
 */
public record Credentials(String username, String password) {

    public static final Credentials NONE = new Credentials("", "");

    public boolean isEmpty() {
        return password.isEmpty();
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return username.isEmpty() ? "default" : username;
    }
}
