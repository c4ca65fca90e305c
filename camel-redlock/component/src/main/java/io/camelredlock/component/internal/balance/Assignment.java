// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.balance;

import java.util.Optional;

/**
 * The role of a member in the election of one namespace.
 *
 * @param leader the member of the group that says it leads. While there is one, this member sends nothing for the
 *     namespace.
 */
public record Assignment(boolean competes, Optional<String> leader) {

    public static final Assignment COMPETE = new Assignment(true, Optional.empty());
    public static final Assignment OBSERVE = new Assignment(false, Optional.empty());
}
