// SPDX-License-Identifier: Apache-2.0
/**
 * What the engine offers the other modules besides leases: marks, the list of members, pauses, and the operator's view.
 * These classes are built on the engine, which never uses them. <strong>This package is no API</strong>, and any
 * release may change it.
 */
@NullMarked
package io.camelredlock.core.services;

import org.jspecify.annotations.NullMarked;
