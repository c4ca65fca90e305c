// SPDX-License-Identifier: Apache-2.0
/** Redis servers, connections and process clocks in virtual time. */
@NullMarked
package io.camelredlock.core.model;

import org.jspecify.annotations.NullMarked;
