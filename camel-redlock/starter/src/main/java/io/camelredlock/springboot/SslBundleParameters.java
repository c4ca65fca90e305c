// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import org.apache.camel.support.jsse.CipherSuitesParameters;
import org.apache.camel.support.jsse.KeyManagersParameters;
import org.apache.camel.support.jsse.SSLContextParameters;
import org.apache.camel.support.jsse.SecureSocketProtocolsParameters;
import org.apache.camel.support.jsse.TrustManagersParameters;
import org.springframework.boot.ssl.SslBundle;

/** Presents a Spring Boot SSL bundle to Camel: keys, trusted certificates, protocols and ciphers. */
final class SslBundleParameters extends SSLContextParameters {

    SslBundleParameters(SslBundle bundle) {
        setSecureSocketProtocol(bundle.getProtocol());
        setKeyManagers(new KeyManagersParameters() {
            @Override
            public KeyManager[] createKeyManagers() {
                return bundle.getManagers().getKeyManagers();
            }
        });
        setTrustManagers(new TrustManagersParameters() {
            @Override
            public TrustManager[] createTrustManagers() {
                return bundle.getManagers().getTrustManagers();
            }
        });
        String[] protocols = bundle.getOptions().getEnabledProtocols();
        if (protocols != null) {
            var enabled = new SecureSocketProtocolsParameters();
            enabled.setSecureSocketProtocol(List.of(protocols));
            setSecureSocketProtocols(enabled);
        }
        String[] ciphers = bundle.getOptions().getCiphers();
        if (ciphers != null) {
            var enabled = new CipherSuitesParameters();
            enabled.setCipherSuite(List.of(ciphers));
            setCipherSuites(enabled);
        }
    }
}
