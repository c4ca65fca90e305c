// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.options;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The address of a server.
 *
 * @param host name or address, in lower case, without brackets
 * @param port 1 to 65535
 * @param tls whether the server expects TLS
 * @param certifiedNames the names for which the server may present a certificate, the host first. Equality ignores them
 */
public record NodeAddress(String host, int port, boolean tls, List<String> certifiedNames) {

    private static final Pattern FORM =
            Pattern.compile("(?:(rediss?)://)?(\\[[0-9a-f:.%]+]|[^\\[\\]:/?#\\s]+)(?::(\\d{1,5}))?/?");

    /** Applies to a URI without a port. */
    private static final String DEFAULT_PORT = "6379";

    /** An address whose certificate must match its host. */
    public NodeAddress(String host, int port, boolean tls) {
        this(host, port, tls, List.of(host));
    }

    /**
     * Reads {@code host:port}, {@code redis://host:port} or {@code rediss://host:port}; in a URI the port may be left
     * out, and is then 6379.
     *
     * @throws IllegalArgumentException for anything else; the message names the option
     */
    public static NodeAddress parse(String option, String text) {
        String address = text.strip().toLowerCase(Locale.ROOT);
        if (address.isEmpty()) {
            throw new IllegalArgumentException(
                    option + " contains a blank address: remove the comma, or add the missing address");
        }

        Matcher form = FORM.matcher(address);
        if (!form.matches() || (form.group(1) == null && form.group(3) == null)) {
            throw new IllegalArgumentException(option + ": " + shown(address)
                    + " must be host:port, redis://host:port or rediss://host:port" + hint(address));
        }
        int port = Integer.parseInt(Objects.requireNonNullElse(form.group(3), DEFAULT_PORT));
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException(
                    option + ": port " + port + " in '" + address + "' must lie in 1 to 65535");
        }
        return new NodeAddress(form.group(2).replaceAll("[\\[\\]]", ""), port, "rediss".equals(form.group(1)));
    }

    /**
     * Returns the text for an error message, if it is safe to show. Any other text may be a URL that was cut off before
     * its {@code @}, and so end with a password.
     */
    private static String shown(String address) {
        return address.matches("[\\w.-]+(:\\d*(/\\d*)?)?") ? "'" + address + "'" : "each entry";
    }

    private static String hint(String address) {
        if (address.contains(" ")) {
            return "; separate several addresses by commas";
        }
        if (address.matches("[0-9a-f.]*:[0-9a-f.]*:[0-9a-f:.%]*")) {
            return "; write an IPv6 address in brackets, as in [::1]:6379";
        }
        if (address.matches("[^/]+/\\d+")) {
            return "; a database is an option of its own, or part of a URL such as redis://host:6379/2";
        }
        if (address.matches("rediss?://[^/]*/.+")) {
            return "; only the number of a database may follow the address";
        }
        return address.matches("[^:/]+:?") ? "; the port is missing" : "";
    }

    /**
     * This address as the Sentinels or cluster nodes at the configured addresses announced it. Services often announce
     * IP addresses although their certificate has only the name that the user configured, so TLS accepts those names
     * too.
     */
    public NodeAddress announcedVia(List<NodeAddress> configured) {
        if (configured.contains(this)) {
            return new NodeAddress(host, port, tls);
        }
        Stream<String> names =
                Stream.concat(Stream.of(host), configured.stream().map(NodeAddress::host));
        return new NodeAddress(host, port, tls, names.distinct().toList());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof NodeAddress that && host.equals(that.host) && port == that.port && tls == that.tls;
    }

    @Override
    public int hashCode() {
        return Objects.hash(host, port, tls);
    }

    /** The normal form, which {@link #parse} reads back. */
    public String uri() {
        return tls ? "rediss://" + this : toString();
    }

    /** {@code host:port}. */
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
