// SPDX-License-Identifier: Apache-2.0
/**
 * Besides leases, the engine offers the other modules marks, the list of members, pauses, and the operator's view.
 * These classes are built on the engine, which never uses them. <strong>This package is no API</strong>, and any
 * release may change it.
 */
@NullMarked
package io.camelredlock.core.services;

import org.jspecify.annotations.NullMarked;
