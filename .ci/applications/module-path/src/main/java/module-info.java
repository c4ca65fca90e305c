// SPDX-License-Identifier: Apache-2.0
module application {
    requires redlock.core;
    requires redlock.jedis;
    // An automatic module cannot declare that it needs this one.
    requires org.slf4j;
}
