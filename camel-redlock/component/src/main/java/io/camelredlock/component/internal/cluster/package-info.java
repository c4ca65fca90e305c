// SPDX-License-Identifier: Apache-2.0
/** The cluster service at work: elections, listeners and members. */
@NullMarked
package io.camelredlock.component.internal.cluster;

import org.jspecify.annotations.NullMarked;
