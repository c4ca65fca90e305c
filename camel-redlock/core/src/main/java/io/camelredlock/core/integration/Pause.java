// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.integration;

import java.time.Instant;
import java.util.Optional;

/**
 * An operator's order that no member begins the work of a name. Immutable.
 *
 * @param name the namespace or job
 * @param reason the operator's words, which may contain any character
 * @param by who gave the order
 * @param since when the pause began
 * @param until when it ends or has ended; empty if it lasts until somebody resumes the name
 */
public record Pause(String name, String reason, String by, Instant since, Optional<Instant> until) {}
