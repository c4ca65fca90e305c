// SPDX-License-Identifier: Apache-2.0
/** The connection to one Redis server: socket, credentials, INFO and error replies. */
@NullMarked
package io.camelredlock.jedis.internal.connection;

import org.jspecify.annotations.NullMarked;
