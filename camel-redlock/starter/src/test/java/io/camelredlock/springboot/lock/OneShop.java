// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;

/** One application on one Redis for all tests of a class, and two new orders for each test. */
@Tag("camel-contract")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class OneShop {

    RedisNodes nodes;
    Shop shop;
    String a;
    String b;

    List<Class<?>> beans() {
        return List.of();
    }

    @BeforeAll
    void start() {
        nodes = RedisNodes.start(1);
        shop = new Shop(nodes, beans());
    }

    @BeforeEach
    void chooseOrders() {
        a = "a" + UUID.randomUUID();
        b = "b" + UUID.randomUUID();
    }

    @AfterAll
    void stop() {
        try {
            shop.close();
        } finally {
            nodes.close();
        }
    }
}
