// SPDX-License-Identifier: Apache-2.0
/** Three JVMs empty a shared folder, and no file is lost when two of them are killed. */
@NullMarked
package io.camelredlock.examples.folder;

import org.jspecify.annotations.NullMarked;
