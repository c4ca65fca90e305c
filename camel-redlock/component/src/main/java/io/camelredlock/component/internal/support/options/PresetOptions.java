// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import io.camelredlock.component.RedlockConfiguration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Gives the options the values of their {@link Preset}, and tells the user of those values. It only fills the options
 * that the user has left unset, and does so when the engine reads them, so the order of the options does not matter.
 */
public final class PresetOptions {

    /** The engine refuses a shorter period. */
    private static final long SHORTEST_PERIOD_MILLIS = 10;

    private static final Pattern OPTION = Pattern.compile("\\b(ttl|extendPeriod|stepDownMargin)\\b");

    private PresetOptions() {}

    /** Returns the options with the values of their preset filled in. The given object stays unchanged. */
    static RedlockConfiguration applyTo(RedlockConfiguration given) {
        if (given.getPreset() == null) {
            return given;
        }
        RedlockConfiguration filled = given.copy();

        if (given.getExtendPeriod() == null) {
            filled.setExtendPeriod(Math.max(given.getTtl() / 20, SHORTEST_PERIOD_MILLIS));
        }
        if (given.getStepDownMargin() == null) {
            filled.setStepDownMargin(given.getTtl() / 10);
        }
        return filled;
    }

    /** Says what the preset sets; empty without a preset. */
    static String describe(RedlockConfiguration given) {
        if (given.getPreset() == null) {
            return "";
        }
        RedlockConfiguration filled = applyTo(given);
        List<String> set = new ArrayList<>();

        if (given.getTtl() == Preset.TTL_MILLIS) {
            set.add("ttl=" + Preset.TTL_MILLIS + "ms");
        }
        if (given.getExtendPeriod() == null) {
            set.add("extendPeriod=" + filled.getExtendPeriod() + "ms");
        }
        if (given.getStepDownMargin() == null) {
            set.add("stepDownMargin=" + filled.getStepDownMargin() + "ms");
        }
        String what = set.isEmpty() ? "nothing, because you have set all its options" : String.join(", ", set);
        return "preset=" + given.getPreset() + " sets " + what;
    }

    /**
     * Adds the note from {@link #describe} to a refusal that names an option which the preset has set, because the user
     * has never written that option. The result replaces the refusal instead of wrapping it, since some reports show
     * only the innermost cause.
     */
    public static IllegalArgumentException explain(IllegalArgumentException refusal, String note) {
        String message = String.valueOf(refusal.getMessage());
        if (OPTION.matcher(message).results().noneMatch(option -> note.contains(" " + option.group() + "="))) {
            return refusal;
        }
        IllegalArgumentException explained =
                new IllegalArgumentException(message + " (" + note + ")", refusal.getCause());
        explained.setStackTrace(refusal.getStackTrace());
        return explained;
    }
}
