// SPDX-License-Identifier: Apache-2.0
/** Measures the engine, alone and beside its peers. */
@NullMarked
package io.camelredlock.benchmarks;

import org.jspecify.annotations.NullMarked;
