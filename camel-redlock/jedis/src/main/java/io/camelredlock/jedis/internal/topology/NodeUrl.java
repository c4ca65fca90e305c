// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One URL of {@code nodes}, taken apart into addresses, credentials and database. {@code java.net.URI} would refuse what people
 * paste: unencoded passwords, underscores in host names, and lists of hosts. No message repeats a part of the URL that may be secret.
 */
final class NodeUrl {

    static final String CREDENTIALS_ADVICE =
            "write redis://username:password@host:port, or set the options username and password";

    static final String SCHEME = "(?:redis|valkey)(s?(?:[-+](?:sentinel|cluster))?://)";

    /** The credentials end at the last {@code @}, so a password may contain any character. */
    static final Pattern FORM = Pattern.compile("(?is)[\\s\\h\"']*" + SCHEME + "(?:(.*)@)?(.*)");

    /** Address, database, query and the name of the Sentinels' master. */
    private static final Pattern PART = Pattern.compile("([^/?#]*)(?:/(\\d{1,9}))?/?(?:\\?([^#]*))?(#.*)?");

    /** The text before the {@code @} may just as well be an address that a path or further addresses follow. */
    private static final Pattern AMBIGUOUS = Pattern.compile("(?s)(\\[.*]|[^:,/?#]+)(:\\d+)?[,/?#].*|.*@[^@]*:\\d+,.*");

    private final String option;
    private final String scheme;
    private final String userInfo;
    private final List<String> addresses = new ArrayList<>();
    private final Set<Integer> databases = new TreeSet<>();

    /** {@code url} has matched {@link #FORM}. It includes the addresses without a scheme that follow the URL. */
    NodeUrl(String option, Matcher url) {
        this.option = option;
        this.scheme = "redis" + url.group(1).toLowerCase(Locale.ROOT);
        this.userInfo = Objects.requireNonNullElse(url.group(2), "");
        if (AMBIGUOUS.matcher(userInfo).matches() || (isGroup() && userInfo.matches("(?s).*@.*,.*"))) {
            throw refused(
                    "contains a URL in which the credentials cannot be told from the address; give each server a URL of"
                            + " its own, and percent-encode username and password: %40 for @, %2C for a comma, %2F for /");
        }
        if (hasCredentials(url.group(3))) {
            throw refused("contains a password as a parameter; " + CREDENTIALS_ADVICE);
        }
        split(url.group(3)).forEach(this::read);
        // Applications combine a Sentinel or cluster URI that ends with /0 with the option database, which wins.
        if (isGroup()) {
            databases.remove(0);
        }
    }

    static boolean hasCredentials(String text) {
        return text.matches("(?is).*(@|password=).*");
    }

    /** Properties files and files of variables keep the quotes that a shell would remove. */
    static List<String> split(String addresses) {
        return Stream.of(addresses.split(",", -1))
                .map(address -> address.replaceAll("^[\\s\\h\"']+|[\\s\\h\"']+$", ""))
                .toList();
    }

    /** The text without credentials, database and parameters. */
    String addresses() {
        return scheme + String.join(",", addresses);
    }

    /** Completes what the URL says by the options, and refuses a contradiction. */
    Login login(Login options) {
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

    private void read(String text) {
        Matcher part = PART.matcher(text);
        if (!part.matches()) {
            addresses.add(text); // NodeUriParser explains what is wrong with it.
            return;
        }
        if (part.group(2) != null) {
            databases.add(Integer.valueOf(part.group(2)));
        }
        StringBuilder address = new StringBuilder(part.group(1)).append(Objects.requireNonNullElse(part.group(4), ""));
        for (String parameter : Objects.requireNonNullElse(part.group(3), "").split("&", -1)) {
            if (parameter.matches("(?i)(db|database)=\\d{1,9}")) {
                databases.add(Integer.valueOf(parameter.replaceFirst(".*=", "")));
            } else if (parameter.startsWith("sentinelMasterId=")) {
                address.append(parameter.replaceFirst(".*?=", "#"));
            } else if (!parameter.isEmpty()) {
                throw unknown(parameter, part.group(1));
            }
        }
        addresses.add(address.toString());
    }

    /** Ignoring a parameter such as {@code ssl=true} would send the password in the clear. */
    private IllegalArgumentException unknown(String parameter, String address) {
        boolean mayBeShown = parameter.matches("[\\w.-]+=.*") && address.matches("(\\[.*]|[^:]+)(:\\d+)?");
        return refused(
                "contains a URL with "
                        + (mayBeShown ? parameter.replaceFirst("(.*?)=.*", "the parameter '$1'") : "a parameter")
                        + " that this library does not know; remove it. Write rediss:// for TLS, and use options for other settings");
    }

    private boolean isGroup() {
        return !scheme.matches("rediss?://");
    }

    /** A text that is no valid percent-encoding was pasted as it is. */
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
}
