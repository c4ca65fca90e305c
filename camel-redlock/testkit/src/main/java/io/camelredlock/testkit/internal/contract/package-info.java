// SPDX-License-Identifier: Apache-2.0
/** The tests of the engine contract, by topic. */
@NullMarked
package io.camelredlock.testkit.internal.contract;

import org.jspecify.annotations.NullMarked;
