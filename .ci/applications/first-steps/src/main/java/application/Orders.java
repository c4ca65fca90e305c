// SPDX-License-Identifier: Apache-2.0
package application;

import io.camelredlock.springboot.CurrentLock;
import io.camelredlock.springboot.WithLock;
import org.springframework.stereotype.Component;

/** Changes an order under its lock. */
@Component
public class Orders {

    @WithLock(value = "order-#{#id}", timeout = "2s")
    public String change(String id) {
        return "Changed order " + id + " with token " + CurrentLock.get().fencingToken();
    }
}
