// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Explains to an operator why a connection failed. The exceptions of Jedis and the JDK often hide the cause, such as a
 * server that expects TLS or a refused certificate, so it adds advice for those.
 */
public final class ConnectionFailureText {

    /** The failure after which the next attempt may well succeed, as on a busy machine. */
    public static final String NO_ANSWER = "no answer in time";

    private static final String CLOSED = "it closed the connection";

    /** Jedis' message for a reply that begins like a TLS alert. */
    private static final String TLS_ALERT = "Unknown reply: " + (char) 0x15;

    /** The ways in which one outage shows itself while a server goes down and stays away. */
    private static final Pattern UNREACHABLE = Pattern.compile("(?i)" + CLOSED + "|the connection broke|" + NO_ANSWER
            + "|connection (refused|timed out)|no route to host");

    private static final Pattern WRONG_NAME =
            Pattern.compile("No (subject alternative|name matching)|Illegal given domain name");

    private ConnectionFailureText() {}

    /** Whether the cause says only that the server cannot be reached. A cause that suggests TLS says more. */
    static boolean isUnreachable(String cause) {
        return UNREACHABLE.matcher(cause).find() && !cause.contains("TLS");
    }

    public static String of(Throwable failure) {
        if (failure instanceof JedisDataException error) {
            return ErrorReply.of(error).reason();
        }
        if (failure.getCause() instanceof IOException io) {
            return ofTransport(io);
        }
        String message = String.valueOf(failure.getMessage());
        if (message.endsWith(TLS_ALERT)) {
            return "it speaks TLS: write rediss:// before its address";
        }
        if (message.startsWith("Unknown reply") || message.startsWith("Unexpected character")) {
            return "something other than Redis answers there, or Redis behind TLS: check address and scheme";
        }
        return message.startsWith("Unexpected end of stream") ? CLOSED : message;
    }

    /** Explains a failure before the first reply. It suggests TLS if the server has closed a plain connection. */
    static JedisConnectionException ofFirst(JedisConnectionException failure) {
        String cause = of(failure);
        boolean isHungUp = failure.getCause() instanceof SocketException || cause.equals(CLOSED);
        return isHungUp
                ? new JedisConnectionException(
                        cause + " at the first command; it seems to want TLS: write rediss:// before its address")
                : failure;
    }

    /**
     * Returns advice for a certificate that was refused. The JDK reports each such fault as a cause, and a wrong host
     * name only in its message.
     */
    private static String certificateAdvice(Throwable failure) {
        List<Throwable> causes =
                Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList();
        if (causes.stream().noneMatch(CertificateException.class::isInstance)) {
            return "";
        }
        if (causes.stream()
                .anyMatch(cause -> cause instanceof CertificateExpiredException
                        || cause instanceof CertificateNotYetValidException)) {
            return "; its certificate is not valid today: renew it, or correct this machine's clock";
        }
        return WRONG_NAME.matcher(String.valueOf(failure.getMessage())).find()
                ? "; its certificate is for another name: write that name in nodes, or accept it with hostnameVerifier"
                        + " (spring.data.redis.ssl.verify-hostname=false does not apply to camel-redlock)"
                : "; if its certificate is self-signed or from a private CA, trust it with sslContextParameters"
                        + " (in plain Java: sslSocketFactory)";
    }

    private static String ofTransport(IOException io) {
        String message = String.valueOf(io.getMessage());
        return switch (io) {
            case UnknownHostException _ -> "the name cannot be resolved";
            case SSLException _ -> "TLS failed: " + message + certificateAdvice(io);
            case SocketTimeoutException _ -> NO_ANSWER;
            case ConnectException _, NoRouteToHostException _ -> message.strip();
            default -> "the connection broke: " + message;
        };
    }
}
