// SPDX-License-Identifier: Apache-2.0
/** The idempotent repository: the keys of messages and files. */
@NullMarked
package io.camelredlock.component.internal.lock.repository;

import org.jspecify.annotations.NullMarked;
