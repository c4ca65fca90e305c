// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.proxy;

import java.util.concurrent.atomic.AtomicLong;

/** The counters of a proxy. Any thread may read them. */
public record ProxyTraffic(AtomicLong connections, AtomicLong open, AtomicLong requestBytes, AtomicLong replyBytes) {

    ProxyTraffic() {
        this(new AtomicLong(), new AtomicLong(), new AtomicLong(), new AtomicLong());
    }
}
