// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.options;

/**
 * The user, password and database with which a member uses all its nodes. Immutable.
 *
 * @param username empty for the default user
 * @param password empty for none
 * @param database the number of the database
 */
public record Login(String username, String password, int database) {

    /** Whether both log in as the same user with the same password. */
    boolean hasCredentialsOf(Login other) {
        return user().equals(other.user()) && password.equals(other.password);
    }

    /** The name by which Redis knows the user. */
    String user() {
        return username.isEmpty() ? "default" : username;
    }

    /** Leaves out the credentials. */
    @Override
    public String toString() {
        return "database " + database;
    }
}
