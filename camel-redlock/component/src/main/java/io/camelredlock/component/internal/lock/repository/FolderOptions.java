// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.jspecify.annotations.Nullable;

/**
 * Reads the options of a file, FTP or SFTP endpoint, which decide how the repository serves that folder and whether it
 * can. It reads them by name, because the application may lack camel-file.
 */
record FolderOptions(Endpoint endpoint) {

    private static final Pattern GROWS = Pattern.compile("size|length|modified|date:file", Pattern.CASE_INSENSITIVE);

    /** Returns the options of the endpoint, also if it stands behind {@code master:}. Empty if it reads no folder. */
    static Optional<FolderOptions> of(Endpoint endpoint) {
        return EndpointInspector.isOf(endpoint, "file")
                ? Optional.of(new FolderOptions(EndpointInspector.sourceOf(endpoint)))
                : Optional.empty();
    }

    /** Returns the {@code file:} endpoint that has created an exchange which no route has seen yet. */
    static Optional<FolderOptions> ofLocalFile(Exchange unrouted) {
        return Optional.ofNullable(unrouted.getFromEndpoint())
                .filter(_ -> unrouted.getProperty(ExchangePropertyKey.FILE_EXCHANGE_FILE) != null)
                .flatMap(FolderOptions::of)
                .filter(FolderOptions::isLocal);
    }

    @Nullable
    Object get(String option) {
        return EndpointInspector.option(endpoint, option);
    }

    boolean is(String option, Object value) {
        return value.equals(get(option));
    }

    List<Object> repositories() {
        return Stream.of("idempotentRepository", "inProgressRepository")
                .<Object>flatMap(option -> Stream.ofNullable(get(option)))
                .distinct()
                .toList();
    }

    /** Whether the folder is local. It looks for an option that only the file component has. */
    boolean isLocal() {
        return EndpointInspector.hasOption(endpoint, "extendedAttributes");
    }

    boolean hasIdempotentReadLock() {
        return String.valueOf(get("readLock")).startsWith("idempotent");
    }

    /**
     * Whether the key that the read lock will take is known while Camel lists the file. It may not be with extended
     * attributes, which Camel reads later, or with a strategy of the application.
     */
    boolean hasKeyWhenListed() {
        return get("processStrategy") == null
                && get("exclusiveReadLockStrategy") == null
                && (get("extendedAttributes") == null || get("idempotentKey") == null);
    }

    /**
     * Whether the key contains the size or the time of the file, and so changes while that grows. An expression shows
     * its source only in {@code toString}.
     */
    boolean hasKeyThatGrows() {
        return GROWS.matcher(String.valueOf(get("idempotentKey"))).find();
    }

    /** Whether the option {@code idempotent} is on. Camel turns it on for noop=true unless it is set. */
    boolean isIdempotent() {
        return is("idempotent", true) || (get("idempotent") == null && is("noop", true));
    }
}
