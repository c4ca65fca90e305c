// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.options;

import java.util.List;
import java.util.stream.Stream;

/**
 * The parsed value of {@code nodes} or {@code previousNodes}. The entries have no credentials, so a message may show
 * them. Immutable.
 *
 * @param option the name of the option
 * @param entries the servers, Sentinel groups or cluster
 * @param urls what each URL of the value says about the login
 */
public record NodeList(String option, List<NodesOptionEntry> entries, List<UrlLogin> urls) {

    /**
     * Returns the login for both lists. A URL takes from the options what it lacks, and all URLs must then agree.
     *
     * @throws IllegalArgumentException names what differs, and repeats no credentials
     */
    public Login login(NodeList previous, Login options) {
        List<Login> logins = Stream.concat(urls.stream(), previous.urls.stream())
                .map(url -> url.completedBy(options))
                .toList();
        Login first = logins.isEmpty() ? options : logins.getFirst();
        String lists = previous.entries.isEmpty() ? option : option + " and " + previous.option;
        if (!logins.stream().allMatch(first::hasCredentialsOf)) {
            throw new IllegalArgumentException("the URLs in " + lists + " differ in username or password;"
                    + " all nodes need the same, so write them in every URL or set the options username and password");
        }
        // Whether the options would move the locks of one list to another database. Members that still have that list
        // alone would look for them in the old one.
        boolean movesAList = (hasNoUrl() || previous.hasNoUrl()) && first.database() != options.database();
        if (movesAList || logins.stream().anyMatch(login -> login.database() != first.database())) {
            throw new IllegalArgumentException("the entries of " + lists + " differ in their database;"
                    + " all nodes need the same, so write it in every URL or set the option database");
        }
        return first;
    }

    private boolean hasNoUrl() {
        return urls.isEmpty() && !entries.isEmpty();
    }
}
