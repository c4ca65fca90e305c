// SPDX-License-Identifier: Apache-2.0
/** The lock clients that the benchmarks compare, and the processes and threads that drive them. */
@NullMarked
package io.camelredlock.benchmarks.clients;

import org.jspecify.annotations.NullMarked;
