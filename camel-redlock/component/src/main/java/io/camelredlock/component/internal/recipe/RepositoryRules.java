// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.recipe;

import org.apache.camel.Navigate;
import org.apache.camel.Route;
import org.apache.camel.processor.idempotent.IdempotentConsumer;
import org.apache.camel.spi.IdempotentRepository;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refuses a route that cannot work with the repository, and warns of one that may skip or repeat work. */
public record RepositoryRules(IdempotentRepository repository, long maxHold, Route route) {

    private static final Logger LOG = LoggerFactory.getLogger(RepositoryRules.class);

    /** Throws {@link IllegalArgumentException} if the route cannot work. */
    public void check() {
        FolderOptions.of(route.getEndpoint()).ifPresent(this::checkFolder);
        warnIf(
                hasLazyConsumer(route.navigate()),
                "with eager=false, duplicates that arrive at the same time all run. Remove that option");
    }

    private boolean hasLazyConsumer(@Nullable Object step) {
        if (step instanceof IdempotentConsumer consumer
                && repository.equals(consumer.getIdempotentRepository())
                && !consumer.isEager()) {
            return true;
        }
        return step instanceof Navigate<?> steps
                && steps.hasNext()
                && steps.next().stream().anyMatch(this::hasLazyConsumer);
    }

    private void checkFolder(FolderOptions folder) {
        boolean marks = folder.is("idempotentRepository", repository);
        boolean leasesOnly = folder.is("inProgressRepository", repository);
        refuseIf(
                marks && leasesOnly,
                "as both idempotentRepository and inProgressRepository, it would find each file in progress. Set only one of them");
        if (marks) {
            checkIdempotent(folder);
        } else if (leasesOnly) {
            checkInProgress(folder);
        } else {
            return;
        }
        warnIf(
                folder.get("preMove") != null,
                "with preMove, no member finds a file again after a crash. Remove that option");
        warnIf(
                (leasesOnly || folder.isIdempotent())
                        && (folder.is("maxMessagesPerPoll", 0) || folder.is("eagerMaxMessagesPerPoll", false)),
                "one member takes all files of a listing. Set maxMessagesPerPoll=5, and leave eagerMaxMessagesPerPoll on");
    }

    private void checkIdempotent(FolderOptions folder) {
        boolean readLock = folder.hasIdempotentReadLock();
        refuseIf(
                readLock && !folder.isLocal(),
                "Camel ignores readLock=" + folder.get("readLock")
                        + " on a remote folder. Use inProgressRepository, or idempotent=true with noop=true");
        refuseIf(
                readLock && folder.isIdempotent(),
                "with readLock=" + folder.get("readLock")
                        + ", idempotent=true skips every file, and noop=true implies it. Set idempotent=false");
        refuseIf(
                !readLock && !folder.isIdempotent(),
                "Camel does not use idempotentRepository here. Set "
                        + (folder.isLocal() ? "readLock=idempotent" : "idempotent=true"));
        refuseIf(
                !readLock && folder.is("idempotentEager", false),
                "with idempotentEager=false, Camel never marks a file as done. Remove that option");
        warnIf(
                folder.get("idempotentKey") == null && folder.is("noop", false),
                "a new file with the name of a finished one is skipped. Set idempotentKey=${file:name}-${file:size}-${file:modified}");
        warnIf(
                !readLock && !folder.isLocal() && maxHold == RepositorySettings.DEFAULT_MAX_HOLD,
                "a failed download blocks its file for maxHold, which is one hour. Set maxHold a little above the time that one poll needs");
    }

    private void checkInProgress(FolderOptions folder) {
        refuseIf(
                folder.isLocal(),
                "with inProgressRepository, file: starts exchanges for files that another member has finished. Use readLock=idempotent and idempotentRepository");
        warnIf(
                folder.is("noop", true),
                "inProgressRepository does not remember finished files, and noop=true leaves them in the folder. Use idempotentRepository instead");
    }

    private void refuseIf(boolean broken, String reason) {
        if (broken) {
            throw new IllegalArgumentException(
                    "Route '" + route.getRouteId() + "' cannot use " + repository + ": " + reason);
        }
    }

    private void warnIf(boolean risky, String reason) {
        if (risky) {
            LOG.warn("Route '{}' uses {}, but {}", route.getRouteId(), repository, reason);
        }
    }
}
