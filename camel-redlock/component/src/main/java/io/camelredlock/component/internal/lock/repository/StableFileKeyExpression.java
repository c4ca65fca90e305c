// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import io.camelredlock.component.internal.exchange.transaction.OrderedCompletion;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.Expression;
import org.apache.camel.component.file.GenericFileEndpoint;
import org.apache.camel.support.ExpressionAdapter;
import org.jspecify.annotations.Nullable;

/**
 * An idempotentKey that gives a listed file the same key each time. With {@code idempotent=true}, Camel before 4.22
 * computes the key again from the headers that the route has left. It would confirm a key that nobody took, and pass no
 * exchange from which the repository could tell the right one. Camel 4.22 keeps the key in a property instead, which
 * the route may clear. Thread-safe.
 */
final class StableFileKeyExpression extends ExpressionAdapter {

    private static final String CAMELS_PROPERTY = "CamelFileIdempotentKey";

    private final Expression key;

    /**
     * The first key of each listed file. Camel creates a new object for a file in each poll, and those compare by
     * identity.
     */
    private final Map<Object, String> listed = Collections.synchronizedMap(new WeakHashMap<>());

    private StableFileKeyExpression(Expression key) {
        this.key = key;
    }

    /** Makes sure that Camel ends each key which the endpoint's consumers take for a listed file. */
    static void keepFor(GenericFileEndpoint<?> endpoint) {
        Expression key = endpoint.getIdempotentKey();
        if (key != null && !(key instanceof StableFileKeyExpression)) {
            endpoint.setIdempotentKey(new StableFileKeyExpression(key));
        }
    }

    @Override
    public void init(CamelContext context) {
        super.init(context);
        key.init(context);
    }

    @Override
    public @Nullable Object evaluate(Exchange exchange) {
        Object file = exchange.getProperty(ExchangePropertyKey.FILE_EXCHANGE_FILE);
        if (file == null) {
            return key.evaluate(exchange, String.class);
        }
        String first = listed.computeIfAbsent(file, _ -> key.evaluate(exchange, String.class));
        // This runs only on Camel 4.22 or later: earlier releases compute the key on exchanges that never complete.
        exchange.getExchangeExtension().addOnCompletion(new OrderedCompletion(OrderedCompletion.FIRST) {
            @Override
            public void onDone(Exchange done) {
                if (done.getProperty(CAMELS_PROPERTY) == null) {
                    done.setProperty(CAMELS_PROPERTY, first);
                }
            }
        });
        return first;
    }

    @Override
    public String toString() {
        return key.toString();
    }
}
