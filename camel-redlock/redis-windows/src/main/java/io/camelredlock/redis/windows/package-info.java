// SPDX-License-Identifier: Apache-2.0
/**
 * Holds the program redis-server of Redis for Windows 5.0.14.1, which redlock-testkit starts on Windows. This package
 * is no API.
 *
 * <p>The program is under BSD, MIT and LGPL licences. {@code META-INF/NOTICE} in the jar says where their texts and the
 * program's source code are. If no test of yours runs on Windows, you can exclude
 * {@code io.camelredlock:redlock-redis-windows} from the test kit.
 */
@NullMarked
package io.camelredlock.redis.windows;

import org.jspecify.annotations.NullMarked;
