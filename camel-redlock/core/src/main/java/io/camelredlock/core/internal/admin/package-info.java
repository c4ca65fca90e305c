// SPDX-License-Identifier: Apache-2.0
/** Shows operators the locks of this engine and those on the nodes. */
@NullMarked
package io.camelredlock.core.internal.admin;

import org.jspecify.annotations.NullMarked;
