// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.redis.windows;

/** Stands beside the program, and does nothing. Maven Central demands Javadoc, and that tool demands a class. */
final class RedisForWindows {

    private RedisForWindows() {}
}
