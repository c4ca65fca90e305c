// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.options;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.List;

/**
 * The credentials and database in one URL of the list of nodes. The options can set these too, so this record merges
 * the two into a {@link Login}, and refuses a contradiction. Immutable.
 *
 * @param option the name of the option that has the URL
 * @param userInfo the text before the {@code @}, still percent-encoded; may be empty
 * @param databases the distinct databases that the URL names
 */
record UrlLogin(String option, String userInfo, List<Integer> databases) {

    /** Completes what the URL says by the options, and refuses a contradiction. */
    Login completedBy(Login options) {
        String[] given = userInfo.split(":", 2);
        String first = decoded(given[0]);
        // Clients disagree on "name@". For redis-cli and Spring Data it is a password; beside another password it is
        // the user.
        boolean isPassword = given.length == 1
                && (options.password().isEmpty() || options.password().equals(first));
        boolean namesDefaultUser = first.equals("default");
        String user = isPassword || (namesDefaultUser && options.user().equals(first)) ? "" : first;
        String password = given.length == 2 ? decoded(given[1]) : "";
        return new Login(
                agreed("username", user, options.username()),
                agreed("password", isPassword && !namesDefaultUser ? first : password, options.password()),
                database(options.database()));
    }

    private String agreed(String name, String inUrl, String inOption) {
        if (!inUrl.isEmpty() && !inOption.isEmpty() && !inUrl.equals(inOption)) {
            throw refused("contains a URL whose " + name + " differs from the option " + name + "; remove one of them");
        }
        return inUrl.isEmpty() ? inOption : inUrl;
    }

    private int database(int inOption) {
        if (databases.size() > 1) {
            throw refused("names the databases " + databases + "; all nodes must use the same");
        }
        int database = databases.stream().findAny().orElse(inOption);
        if (inOption != 0 && database != inOption) {
            throw refused("contains a URL with database " + database + ", but the option database is " + inOption
                    + "; remove one of them");
        }
        return database;
    }

    /** Decodes percent-escapes. A text that is no valid percent-encoding was pasted as it is, and stays so. */
    private static String decoded(String text) {
        if (!text.matches("(?s)(?:[^%]++|%\\p{XDigit}{2})*+")) {
            return text;
        }
        String decoded = URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
        return decoded.contains("\uFFFD") ? text : decoded;
    }

    private IllegalArgumentException refused(String rule) {
        return new IllegalArgumentException(option + " " + rule);
    }

    /** Leaves out the credentials. */
    @Override
    public String toString() {
        return "databases " + databases;
    }
}
