// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The value of {@code nodes} or {@code previousNodes} as the user gave it. Separates credentials and database from the addresses, so
 * that no other class sees a password in an address. Immutable.
 */
public final class NodeUrls {

    /** A password may contain commas, so only a comma before a scheme ends a URL. */
    private static final Pattern BETWEEN_URLS = Pattern.compile("(?i),(?=[\\s\\h\"']*" + NodeUrl.SCHEME + ")");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(\\w+)}");

    private final String option;
    private final List<String> addresses = new ArrayList<>();
    private final List<NodeUrl> urls = new ArrayList<>();

    /** Ignores where the caller's list was split, because Spring and Camel split at every comma. */
    public NodeUrls(String option, List<String> texts) {
        this.option = option;
        if (!texts.isEmpty()) {
            Stream.of(BETWEEN_URLS.split(String.join(",", texts), -1)).forEach(this::read);
        }
    }

    private void read(String text) {
        Matcher url = NodeUrl.FORM.matcher(text);
        Matcher placeholder = PLACEHOLDER.matcher(text.strip());
        if (url.matches()) {
            NodeUrl parts = new NodeUrl(option, url);
            urls.add(parts);
            addresses.add(parts.addresses());
        } else if (text.startsWith("=")) {
            throw new IllegalArgumentException(option
                    + " begins with '='; remove a second '=' or a no-break space after the name of the property");
        } else if (NodeUrl.hasCredentials(text)) {
            throw new IllegalArgumentException(
                    option + " contains credentials outside a Redis URL; " + NodeUrl.CREDENTIALS_ADVICE);
        } else if (placeholder.matches()) {
            throw new IllegalArgumentException(option + " is the unresolved placeholder " + placeholder.group()
                    + "; set that variable. Outside Spring Boot, write {{env:" + placeholder.group(1) + "}}");
        } else {
            addresses.addAll(NodeUrl.split(text));
        }
    }

    /** Returns the checked entries. */
    public List<NodeUri> entries() {
        return NodeUriParser.parse(option, addresses);
    }

    /**
     * Returns the login for both lists. A URL takes from the options what it lacks, and all URLs must then agree.
     *
     * @throws IllegalArgumentException names what differs, and repeats no credentials
     */
    public Login login(NodeUrls previous, Login options) {
        List<Login> logins = Stream.concat(urls.stream(), previous.urls.stream())
                .map(url -> url.login(options))
                .toList();
        Login first = logins.isEmpty() ? options : logins.get(0);
        String lists = previous.addresses.isEmpty() ? option : option + " and " + previous.option;
        if (!logins.stream().allMatch(first::hasCredentialsOf)) {
            throw new IllegalArgumentException("the URLs in " + lists + " differ in username or password;"
                    + " all nodes need the same, so write them in every URL or set the options username and password");
        }
        // Members that still have the other list alone would look for the locks in another database.
        boolean movesAList = (hasNoUrl() || previous.hasNoUrl()) && first.database() != options.database();
        if (movesAList || logins.stream().anyMatch(login -> login.database() != first.database())) {
            throw new IllegalArgumentException("the entries of " + lists + " differ in their database;"
                    + " all nodes need the same, so write it in every URL or set the option database");
        }
        return first;
    }

    private boolean hasNoUrl() {
        return urls.isEmpty() && !addresses.isEmpty();
    }
}
