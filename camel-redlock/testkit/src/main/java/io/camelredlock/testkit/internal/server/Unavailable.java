// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.server;

import io.camelredlock.testkit.NotPossibleHereException;
import java.lang.reflect.Constructor;

/** Lets the internal packages create a {@link NotPossibleHereException} without adding its constructor to the API. */
public final class Unavailable {

    private Unavailable() {}

    public static NotPossibleHereException because(String reason) {
        try {
            Constructor<NotPossibleHereException> constructor =
                    NotPossibleHereException.class.getDeclaredConstructor(String.class);
            constructor.setAccessible(true);
            return constructor.newInstance(reason);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(reason, e);
        }
    }
}
