// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.drill.web;

import org.springframework.boot.test.context.TestConfiguration;

/** Lies in the package that {@link Counting} scans, but is no part of that application. */
@TestConfiguration(proxyBeanMethods = false)
final class OfAnotherTest {

    OfAnotherTest() {
        throw new IllegalStateException("The member has scanned the configuration of a test.");
    }
}
