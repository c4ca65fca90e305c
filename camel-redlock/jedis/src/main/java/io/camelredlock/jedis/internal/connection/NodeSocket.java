// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import io.camelredlock.jedis.JedisOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.JedisSocketFactory;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * The socket of one connection. Jedis' own factory does not fit: it cannot abort a connect, its timeout misses some TLS
 * handshakes, and before version 8 it accepts a certificate for any host.
 */
public final class NodeSocket implements JedisSocketFactory {

    private final NodeAddress address;
    private final JedisOptions options;
    private volatile @Nullable ChannelSocket plain;
    private volatile boolean isAbandoned;

    NodeSocket(NodeAddress address, JedisOptions options) {
        this.address = address;
        this.options = options;
    }

    /** Resolves the host name again and connects to the first address that answers. */
    @Override
    public Socket createSocket() {
        JedisConnectionException failure = new JedisConnectionException("the name has no address");
        for (InetAddress host : lookUp()) {
            try {
                Socket connected = connect(new InetSocketAddress(host, address.port()));
                return address.tls() ? handshake(connected) : connected;
            } catch (IOException unreachable) {
                close();
                failure = new JedisConnectionException(unreachable);
            }
        }
        throw failure;
    }

    /** Ends the connection at once, from any thread, also while it is being made. */
    void abandon() {
        isAbandoned = true;
        close();
    }

    /** Sleeps until input arrives (true), {@link #wake} is called, or the time is over. */
    boolean sleep(long nanos) {
        try {
            return connected().sleep(nanos);
        } catch (IOException broken) {
            throw new JedisConnectionException(broken);
        }
    }

    /** Ends the present sleep, or the next one. From any thread. */
    void wake() {
        ChannelSocket present = plain;
        if (present != null) {
            present.wake();
        }
    }

    /** Whether unexpected input is the end of the stream. Always false with TLS, which sends messages of its own. */
    boolean isHungUp() {
        try {
            return !address.tls() && connected().readNow(ByteBuffer.allocate(1)) != 0;
        } catch (IOException broken) {
            return true;
        }
    }

    private ChannelSocket connected() throws IOException {
        ChannelSocket present = plain;
        if (present == null) {
            throw new IOException("not connected");
        }
        return present;
    }

    private InetAddress[] lookUp() {
        try {
            return InetAddress.getAllByName(address.host());
        } catch (UnknownHostException unknown) {
            throw new JedisConnectionException(unknown);
        }
    }

    private Socket connect(InetSocketAddress target) throws IOException {
        ChannelSocket socket = new ChannelSocket();
        plain = socket;
        if (isAbandoned) {
            throw new IOException("closed");
        }
        socket.connect(target, (int) options.connectTimeout().toMillis());
        return socket;
    }

    private Socket handshake(Socket connected) throws IOException {
        SSLSocketFactory factory = options.sslSocketFactory() != null
                ? options.sslSocketFactory()
                : (SSLSocketFactory) SSLSocketFactory.getDefault();
        SSLSocket secure = (SSLSocket) factory.createSocket(connected, address.host(), address.port(), true);
        secure.setSSLParameters(parameters());
        try {
            secure.startHandshake();
        } catch (SocketTimeoutException silent) {
            throw new SSLException("no answer to its handshake in time; does that port use TLS?", silent);
        }
        if (options.hostnameVerifier() != null
                && !options.hostnameVerifier().verify(address.host(), secure.getSession())) {
            throw new SSLException("the certificate is not for " + address.host());
        }
        return secure;
    }

    private SSLParameters parameters() {
        if (options.sslParameters() != null) {
            return options.sslParameters();
        }
        SSLParameters parameters = new SSLParameters();
        if (options.hostnameVerifier() == null) {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
        return parameters;
    }

    private void close() {
        ChannelSocket present = plain;
        try {
            if (present != null) {
                present.close();
            }
        } catch (IOException ignored) {
            // The socket is unusable either way.
        }
    }
}
