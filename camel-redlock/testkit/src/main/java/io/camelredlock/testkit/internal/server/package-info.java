// SPDX-License-Identifier: Apache-2.0
/** Starts, signals and stops Redis servers and other child processes. */
@NullMarked
package io.camelredlock.testkit.internal.server;

import org.jspecify.annotations.NullMarked;
