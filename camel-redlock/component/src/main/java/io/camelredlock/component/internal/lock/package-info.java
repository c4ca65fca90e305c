// SPDX-License-Identifier: Apache-2.0
/**
 * The top wing: the steps that take a lease. It may use all other wings.
 *
 * <pre>
 * common       has the options, the thread and the result of a lock step
 * waits        has each wait for something else than Redis
 * operations   acquires, extends, releases and hands over
 * schedule     runs a job once per tick
 * repository   runs a message or file once per key
 * </pre>
 */
@NullMarked
package io.camelredlock.component.internal.lock;

import org.jspecify.annotations.NullMarked;
