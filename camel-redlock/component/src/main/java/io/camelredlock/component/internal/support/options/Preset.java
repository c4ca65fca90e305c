// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

/**
 * The values of the option {@code preset}, which saves the user from choosing several options that must fit each other.
 * {@code failover} supplies those for one Redis with a replica.
 *
 * <p>{@link PresetOptions} fills them in. The ttl is the exception: its getter cannot return null, so {@code
 * RedlockConfiguration} applies that itself.
 */
public enum Preset {
    failover;

    /**
     * The ttl of the preset. It is the longest that can run beside the default one, so that one rolling update turns
     * the preset on.
     */
    public static final long TTL_MILLIS = 20_000;

    public static Preset parse(String text) {
        return OptionValues.constant("preset", text, Preset.class);
    }
}
