// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import java.util.function.Supplier;
import org.apache.camel.component.file.GenericFileEndpoint;
import org.apache.camel.spi.IdempotentRepository;

/**
 * Keeps finished files out of the listing of a folder with the idempotent read lock. Camel tries that lock only after
 * it has cut the listing to its limit, so finished files could fill every poll. Thread-safe.
 *
 * <p>This class wraps the endpoint's inProgressRepository, which has the last word on a listed file. Camel's option
 * filter would also be asked for done files, and for files that a later filter rejects.
 */
record FinishedFileFilter(IdempotentRepository inProgress, FolderKeyLister folder, Supplier<RepositoryOperations> keys)
        implements IdempotentRepository {

    static boolean isInstalledIn(FolderOptions folder) {
        return folder.get("inProgressRepository") instanceof FinishedFileFilter;
    }

    /** Wraps the endpoint's repository unless that is done, and returns the folder that the wrapper uses. */
    static FolderKeyLister installIn(FolderKeyLister folder, Supplier<RepositoryOperations> keys) {
        GenericFileEndpoint<?> endpoint = folder.endpoint;
        if (endpoint.getInProgressRepository() instanceof FinishedFileFilter present) {
            return present.folder;
        }
        endpoint.setInProgressRepository(new FinishedFileFilter(endpoint.getInProgressRepository(), folder, keys));
        return folder;
    }

    @Override
    public boolean add(String path) {
        boolean matters = folder.keepsFiles() || folder.hasLimit();
        boolean isSkipped = matters
                && folder.keyAt(path)
                        .filter(key -> !keys.get().isOpen(key, folder))
                        .isPresent();
        return !isSkipped && inProgress.add(path);
    }

    @Override
    public boolean contains(String path) {
        return inProgress.contains(path);
    }

    @Override
    public boolean remove(String path) {
        return inProgress.remove(path);
    }

    @Override
    public boolean confirm(String path) {
        return inProgress.confirm(path);
    }

    @Override
    public void clear() {
        inProgress.clear();
    }

    @Override
    public void start() {
        inProgress.start();
    }

    @Override
    public void stop() {
        inProgress.stop();
    }
}
