// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A route policy that can put its routes under a namespace. Drains and findings recognise the public
 * {@code RedlockLeadershipPolicy} by this interface, so that they need not depend on that class.
 */
public interface NamespacePolicy {

    @Nullable
    String getNamespace();

    /** Returns the option {@code stopConsumerFirst}; empty if the application has left it to the default. */
    Optional<Boolean> chosenStopConsumerFirst();
}
