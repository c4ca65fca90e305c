// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import org.apache.camel.Exchange;

/** Shows other tests how much an exchange carries, which must not grow with the rounds of a route. */
public final class CarriedState {

    private CarriedState() {}

    public static int holdersOf(Exchange exchange) {
        return ExchangeWork.holdersOf(exchange).size();
    }
}
