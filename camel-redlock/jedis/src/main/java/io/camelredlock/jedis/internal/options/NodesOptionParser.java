// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.options;

import io.camelredlock.jedis.internal.options.NodesOptionEntry.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Parses the options {@code nodes} and {@code previousNodes}. {@code java.net.URI} would refuse what people paste:
 * unencoded passwords, underscores in host names, and lists of hosts.
 *
 * <p>Commas separate entries, but also the addresses of one Sentinel group or cluster, and a password may contain them.
 * Spring and Camel split lists at every comma, so the parser ignores where the caller's list was split. It cuts the
 * text before each scheme, sets each URL's credentials and database aside, and queues the addresses. Then it groups the
 * addresses into entries. No message repeats text that may be a secret.
 */
public final class NodesOptionParser {

    private static final Logger LOG = LoggerFactory.getLogger(NodesOptionParser.class);

    private static final String SCHEME = "(?:redis|valkey)(s?(?:[-+](?:sentinel|cluster))?://)";
    private static final Pattern BETWEEN_URLS = Pattern.compile("(?i),(?=[\\s\\h\"']*" + SCHEME + ")");

    /** The credentials end at the last {@code @}, so a password may contain any character. */
    private static final Pattern URL = Pattern.compile("(?is)[\\s\\h\"']*" + SCHEME + "(?:(.*)@)?(.*)");

    /** Address, database, query and the name of the Sentinels' master. */
    private static final Pattern ADDRESS = Pattern.compile("([^/?#]*)(?:/(\\d{1,9}))?/?(?:\\?([^#]*))?(#.*)?");

    /**
     * Matches a URL that is refused as ambiguous: the text before its {@code @} may be credentials, or just as well an
     * address that a path or further addresses follow.
     */
    private static final Pattern AMBIGUOUS = Pattern.compile("(?s)(\\[.*]|[^:,/?#]+)(:\\d+)?[,/?#].*|.*@[^@]*:\\d+,.*");

    /** A semicolon or space before another URL, or a semicolon among the addresses. */
    private static final Pattern WRONG_SEPARATOR =
            Pattern.compile("(?is)(?:;|://.*\\s)[\\s\"']*" + SCHEME + "|(?:^|@)[^@#]*;[^@]*$");

    private static final Pattern MASTER_NAME = Pattern.compile("#([^#?&\\s]+)$");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(\\w+)}");

    private static final String SEPARATOR_ADVICE =
            "has a semicolon or a space between addresses; separate them by commas, as in redis://a:6379,redis://b:6379";
    private static final String CREDENTIALS_ADVICE =
            "write redis://username:password@host:port, or set the options username and password";
    private static final String SENTINEL_FORM = "redis-sentinel://s1:26379,s2:26379,s3:26379#mymaster";
    private static final int SENTINEL_PORT = 26_379;
    private static final int REDIS_PORT = 6379;

    /**
     * One address, perhaps with the name of a master.
     *
     * @param scheme in lower case and with {@code redis} for {@code valkey}; empty unless the address begins a URL
     */
    private record Part(String scheme, String text) {

        static final Part BLANK = new Part("", "");

        Kind kind() {
            if (scheme.contains("sentinel")) {
                return Kind.SENTINEL;
            }
            return scheme.contains("cluster") ? Kind.CLUSTER : Kind.ADDRESS;
        }

        boolean tls() {
            return scheme.startsWith("rediss");
        }

        /**
         * Whether this address belongs to the group that {@code first} begins. Users may repeat the scheme before each
         * address of a group.
         */
        boolean continues(Part first) {
            return scheme.equals(first.scheme) || (scheme.isEmpty() && !text.contains("://"));
        }
    }

    private final String option;
    private final Deque<Part> parts = new ArrayDeque<>();
    private final List<UrlLogin> logins = new ArrayList<>();

    private NodesOptionParser(String option) {
        this.option = option;
    }

    /** Reads a list that the options have already checked. */
    public static List<NodesOptionEntry> parse(List<String> texts) {
        return new NodesOptionParser("nodes").list(cutBeforeSchemes(texts)).entries();
    }

    /**
     * Reads and checks the value of an option.
     *
     * @throws IllegalArgumentException names the option and the rule
     */
    public static NodeList parse(String option, List<String> texts) {
        NodesOptionParser parser = new NodesOptionParser(option);
        List<String> pieces = cutBeforeSchemes(texts);
        if (pieces.stream().noneMatch(WRONG_SEPARATOR.asPredicate())) {
            return parser.list(pieces);
        }
        try {
            // Only warn. The first URL can pass for a password, and "a;b" for a host, so applications with such a value
            // start today.
            NodeList misread = parser.list(pieces);
            LOG.warn("{} {}", option, SEPARATOR_ADVICE);
            return misread;
        } catch (IllegalArgumentException consequence) {
            throw parser.refused(SEPARATOR_ADVICE);
        }
    }

    private static List<String> cutBeforeSchemes(List<String> texts) {
        return texts.isEmpty() ? List.of() : List.of(BETWEEN_URLS.split(String.join(",", texts), -1));
    }

    private NodeList list(List<String> pieces) {
        pieces.forEach(this::read);
        // Templates often end a list with a comma. A blank elsewhere suggests an unset variable, and is refused.
        if (parts.size() > 1 && parts.getLast().equals(Part.BLANK)) {
            parts.removeLast();
        }
        List<NodesOptionEntry> entries = new ArrayList<>();
        while (!parts.isEmpty()) {
            entries.add(entry(parts.element()));
        }
        requireDistinct(entries.stream().map(NodesOptionEntry::name).toList());
        if (entries.size() > 1 && entries.stream().anyMatch(entry -> entry.kind() == Kind.CLUSTER)) {
            throw refused(
                    "contains a Redis Cluster and other nodes; a cluster counts as three nodes, so list it alone");
        }
        return new NodeList(option, List.copyOf(entries), List.copyOf(logins));
    }

    private void read(String piece) {
        Matcher url = URL.matcher(piece);
        Matcher placeholder = PLACEHOLDER.matcher(piece.strip());
        if (url.matches()) {
            String scheme = "redis" + url.group(1).toLowerCase(Locale.ROOT);
            readUrl(scheme, Objects.requireNonNullElse(url.group(2), ""), url.group(3));
        } else if (piece.startsWith("=")) {
            throw refused("begins with '='; remove a second '=' or a no-break space after the name of the property");
        } else if (hasCredentials(piece)) {
            throw refused("contains credentials outside a Redis URL; " + CREDENTIALS_ADVICE);
        } else if (placeholder.matches()) {
            throw refused("is the unresolved placeholder " + placeholder.group()
                    + "; set that variable. Outside Spring Boot, write {{env:" + placeholder.group(1) + "}}");
        } else {
            split(piece).forEach(address -> parts.add(new Part("", address.strip())));
        }
    }

    /** {@code addresses} includes those without a scheme that follow the URL. */
    private void readUrl(String scheme, String userInfo, String addresses) {
        boolean isGroup = !scheme.matches("rediss?://");
        if (AMBIGUOUS.matcher(userInfo).matches() || (isGroup && userInfo.matches("(?s).*@.*,.*"))) {
            throw refused(
                    "contains a URL in which the credentials cannot be told from the address; give each server a URL of"
                            + " its own, and percent-encode username and password: %40 for @, %2C for a comma, %2F for /");
        }
        if (hasCredentials(addresses)) {
            throw refused("contains a password as a parameter; " + CREDENTIALS_ADVICE);
        }
        Set<Integer> databases = new TreeSet<>();
        List<String> texts = split(addresses);
        for (int index = 0; index < texts.size(); index++) {
            parts.add(new Part(
                    index == 0 ? scheme : "",
                    withoutDatabase(texts.get(index), databases).strip()));
        }
        // Applications combine a Sentinel or cluster URI that ends with /0 with the option database, which wins.
        if (isGroup) {
            databases.remove(0);
        }
        logins.add(new UrlLogin(option, userInfo, List.copyOf(databases)));
    }

    private static boolean hasCredentials(String text) {
        return text.matches("(?is).*(@|password=).*");
    }

    /**
     * Splits at commas, and strips blanks and quotes. Properties files and files of variables keep the quotes that a
     * shell would remove.
     */
    private static List<String> split(String addresses) {
        return Stream.of(addresses.split(",", -1))
                .map(address -> address.replaceAll("^[\\s\\h\"']+|[\\s\\h\"']+$", ""))
                .toList();
    }

    /** Moves the database of the path and of the parameters to the set. */
    private String withoutDatabase(String text, Set<Integer> databases) {
        Matcher part = ADDRESS.matcher(text);
        if (!part.matches()) {
            return text; // The entry that gets this address explains what is wrong with it.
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
        return address.toString();
    }

    /**
     * Refuses a parameter of a URL that we do not know. Ignoring one such as {@code ssl=true} would send the password
     * in the clear.
     */
    private IllegalArgumentException unknown(String parameter, String address) {
        boolean mayBeShown = parameter.matches("[\\w.-]+=.*") && address.matches("(\\[.*]|[^:]+)(:\\d+)?");
        return refused(
                "contains a URL with "
                        + (mayBeShown ? parameter.replaceFirst("(.*?)=.*", "the parameter '$1'") : "a parameter")
                        + " that this library does not know; remove it. Write rediss:// for TLS, and use options for other settings");
    }

    private NodesOptionEntry entry(Part first) {
        return switch (first.kind()) {
            case ADDRESS -> server(parts.remove());
            case SENTINEL -> sentinelGroup(first);
            case CLUSTER -> cluster(first);
        };
    }

    private NodesOptionEntry server(Part part) {
        if (part.text().contains("#") || part.text().startsWith("sentinel://")) {
            throw refused(
                    "contains a '#' or a Sentinel in a plain address; remove a comment, or write a Sentinel group as "
                            + SENTINEL_FORM);
        }
        return new NodesOptionEntry(Kind.ADDRESS, List.of(NodeAddress.parse(option, part.scheme() + part.text())), "");
    }

    private NodesOptionEntry sentinelGroup(Part first) {
        List<NodeAddress> sentinels = new ArrayList<>();
        while (continues(first)) {
            String text = next(first);
            Matcher name = MASTER_NAME.matcher(text);
            boolean isLast = name.find();
            if (!isLast && text.matches(".*(#.*|/\\D.*)")) {
                break;
            }
            sentinels.add(address(isLast ? text.substring(0, name.start()) : text, SENTINEL_PORT, first.tls()));
            if (isLast) {
                requireDistinct(sentinels);
                return new NodesOptionEntry(Kind.SENTINEL, List.copyOf(sentinels), name.group(1));
            }
        }
        throw refused(
                "contains a Sentinel group that does not end with the name of its master; write " + SENTINEL_FORM);
    }

    private NodesOptionEntry cluster(Part first) {
        List<NodeAddress> seeds = new ArrayList<>();
        while (continues(first)) {
            seeds.add(address(next(first), REDIS_PORT, first.tls()));
        }
        return new NodesOptionEntry(Kind.CLUSTER, seeds.stream().distinct().toList(), "");
    }

    private boolean continues(Part first) {
        return !parts.isEmpty() && parts.element().continues(first);
    }

    /**
     * Takes the next address of a group, without a repeated scheme. A template may put the scheme before a variable
     * that has it too.
     */
    private String next(Part first) {
        return parts.remove().text().replace(first.scheme(), "");
    }

    private NodeAddress address(String text, int defaultPort, boolean tls) {
        boolean lacksPort = text.matches("\\[.*]|[^:/]+");
        NodeAddress address = NodeAddress.parse(option, lacksPort ? text + ":" + defaultPort : text);
        return new NodeAddress(address.host(), address.port(), tls);
    }

    private void requireDistinct(List<?> voters) {
        Set<Object> seen = new HashSet<>();
        for (Object voter : voters) {
            if (!seen.add(voter)) {
                throw refused("contains " + voter + " twice; each server counts only once");
            }
        }
    }

    private IllegalArgumentException refused(String rule) {
        return new IllegalArgumentException(option + " " + rule);
    }
}
