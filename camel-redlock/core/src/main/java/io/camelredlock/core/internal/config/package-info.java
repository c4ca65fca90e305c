// SPDX-License-Identifier: Apache-2.0
/** Checks the options, and derives the quorum, the safety margins and the member id from them. */
@NullMarked
package io.camelredlock.core.internal.config;

import org.jspecify.annotations.NullMarked;
