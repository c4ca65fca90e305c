// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.source;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.apache.camel.Exchange;
import org.apache.camel.Route;

/** The local file of an exchange, as it was when its route began. */
record ListedFile(Path path, long size, FileTime modified) {

    /** Returns the file that a {@code file:} consumer has given to the exchange. Call this before its first step. */
    static Optional<ListedFile> of(Route route, Exchange exchange) {
        return EndpointInspector.isOf(EndpointInspector.sourceOf(route.getEndpoint()), "file")
                        && exchange.getMessage().getHeader("CamelFileAbsolutePath") instanceof String path
                ? at(Path.of(path))
                : Optional.empty();
    }

    private static Optional<ListedFile> at(Path path) {
        try {
            BasicFileAttributes now = Files.readAttributes(path, BasicFileAttributes.class);
            return Optional.of(new ListedFile(path, now.size(), now.lastModifiedTime()));
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    /** False if another leader has moved the file, even if a new one has taken its name since. */
    boolean isInFolder() {
        return at(path).filter(this::equals).isPresent();
    }
}
