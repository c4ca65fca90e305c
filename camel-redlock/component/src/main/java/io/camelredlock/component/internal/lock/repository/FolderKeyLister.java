// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import java.io.File;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.camel.Exchange;
import org.apache.camel.Expression;
import org.apache.camel.component.file.FileConsumer;
import org.apache.camel.component.file.FileEndpoint;
import org.apache.camel.component.file.GenericFile;
import org.apache.camel.component.file.GenericFileEndpoint;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the keys of a folder's files as Camel does, so that {@link FinishedKeyCache} can read their marks in one
 * batch before Camel asks for each file. The JVM loads this class only with camel-file. Thread-safe.
 */
final class FolderKeyLister implements FinishedKeyCache.Folder {

    /**
     * The most files that one scan looks at. The scan ignores the application's filters, which may be all that keeps
     * Camel out of a huge tree.
     */
    private static final int MOST_FILES = 200_000;

    private static final Logger LOG = LoggerFactory.getLogger(FolderKeyLister.class);

    final GenericFileEndpoint<?> endpoint;
    private volatile boolean startsRoute;

    FolderKeyLister(FolderOptions folder) {
        this.endpoint = (GenericFileEndpoint<?>) folder.endpoint();
    }

    void startsRoute() {
        startsRoute = true;
    }

    /**
     * Whether a poll stops before it has listed all files. A pollEnrich or a ConsumerTemplate takes one file from each
     * poll, although its endpoint has no limit.
     */
    boolean hasLimit() {
        return !startsRoute || endpoint.getMaxMessagesPerPoll() > 0;
    }

    @Override
    public boolean keepsFiles() {
        return endpoint.isNoop();
    }

    @Override
    public boolean listsAll() {
        return !hasLimit() || !endpoint.isEagerMaxMessagesPerPoll();
    }

    /**
     * Returns the keys of the files in a local folder. It cannot list a remote one, because only Camel's consumer has
     * the connection.
     */
    @Override
    public List<String> keys() {
        List<String> keys = new ArrayList<>();
        if (endpoint instanceof FileEndpoint local && new FolderFilters(local).allowLookAhead()) {
            collect(root(), 1, keys);
        }
        return keys;
    }

    /**
     * Adds the keys of a folder's files. It skips subfolders if files are moved: they may be the target, and reading
     * their marks would keep those alive.
     */
    private void collect(File directory, int depth, List<String> keys) {
        File[] entries = Objects.requireNonNullElse(directory.listFiles(), new File[0]);
        FolderFilters filters = new FolderFilters((FileEndpoint) endpoint);
        boolean descends = keepsFiles() && endpoint.isRecursive() && depth < endpoint.getMaxDepth();
        for (int i = 0; i < entries.length && keys.size() < MOST_FILES; i++) {
            File entry = entries[i];
            if (!entry.isDirectory()) {
                if (filters.acceptFile(entry, depth)) {
                    keyOf(entry).ifPresent(keys::add);
                }
            } else if (descends && filters.acceptDirectory(entry) && !Files.isSymbolicLink(entry.toPath())) {
                collect(entry, depth + 1, keys);
            }
        }
    }

    /**
     * Returns the key of the file at this path; empty if it cannot be told. It rebuilds the path from the endpoint's
     * folder, because the headers of a file depend on whether the endpoint names that folder relatively.
     */
    Optional<String> keyAt(String absolutePath) {
        File root = root();
        String prefix = root.getAbsolutePath();
        return absolutePath.startsWith(prefix)
                ? keyOf(new File(root, absolutePath.substring(prefix.length())))
                : Optional.empty();
    }

    private Optional<String> keyOf(File file) {
        Expression key = endpoint.getIdempotentKey();
        if (key == null) {
            return Optional.of(file.getAbsolutePath());
        }
        FileEndpoint local = (FileEndpoint) endpoint;
        try {
            GenericFile<File> listed = FileConsumer.asGenericFile(
                    local.getConfiguration().getDirectory(), file, local.getCharset(), local.isProbeContentType());
            Exchange exchange = local.createExchange(listed);
            if (!local.isIdempotent()) { // the read lock sees the headers of the real exchange
                local.configureMessage(listed, exchange.getMessage());
            }
            return Optional.ofNullable(key.evaluate(exchange, String.class));
        } catch (RuntimeException failure) {
            LOG.debug("Cannot compute the idempotentKey of a file; Camel reports that if it takes the file", failure);
            return Optional.empty();
        }
    }

    private File root() {
        return new File(endpoint.getConfiguration().getDirectory());
    }
}
