// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import static io.camelredlock.component.internal.support.camel.EndpointInspector.option;

import io.camelredlock.component.internal.exchange.transaction.CurrentTransaction;
import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import io.camelredlock.component.internal.support.routes.FeatureMarkers;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.OutlineStep;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.StepSearch;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.camel.Endpoint;
import org.apache.camel.WaitForTaskToComplete;
import org.apache.camel.processor.idempotent.IdempotentConsumer;
import org.apache.camel.spi.IdempotentRepository;

/** Refuses a route that cannot work with the repository, and warns of one that may skip or repeat work. */
record RepositoryRouteCheck(IdempotentRepository repository, RouteOutline outline, List<Risk> warnings) {

    private static final String[] COPYING = {"split", "multicast", "recipientList", "enrich"};
    private static final String NEW_KEY = ". Finished files that are still in the folder run again under the new key";

    private static final StepSearch BROKERS =
            new StepSearch(RepositoryRouteCheck::staysInTransaction, RouteOutline::brokersOf).passing();

    /** Finds one idempotentConsumer for each repository and each broker that such a step sends to. */
    private static final StepSearch KEYS_AROUND_SENDS =
            new StepSearch(RepositoryRouteCheck::staysInTransaction, RepositoryRouteCheck::keysAndBrokersOf).passing();

    /**
     * Finds a send of the file to {@code seda:}, after which Camel completes the file on the thread of that queue.
     * Passing a copy of the exchange does not count.
     */
    private static final StepSearch ENDS_BEHIND_SEDA = StepSearch.of(
                    step -> step.isOnMainPath() && !step.isDetached() && !step.is(COPYING),
                    step -> step.endpoints()
                            .anyMatch(queue -> EndpointInspector.isOf(queue, "seda")
                                    && option(queue, "waitForTaskToComplete") != WaitForTaskToComplete.Always))
            .passing();

    /** Returns the risks. If the route cannot work, {@code repository-refused} says why. */
    static List<Risk> check(IdempotentRepository repository, RouteOutline outline) {
        RepositoryRouteCheck rules = new RepositoryRouteCheck(repository, outline, new ArrayList<>());
        FolderOptions.of(outline.route().getEndpoint()).ifPresent(rules::checkFolder);
        rules.checkSteps();
        return rules.warnings;
    }

    private void checkSteps() {
        warnIf(
                outline.root()
                        .nested()
                        .anyMatch(step -> repository.equals(step.bean)
                                && step.processor instanceof IdempotentConsumer once
                                && !once.isEager()),
                FindingId.KEY_NOT_EAGER,
                "with eager=false, duplicates that arrive at the same time all run",
                "Remove that option");
        warnIf(
                stepsBeforeUnseenCommit(outline)
                        .filter(step -> repository.equals(step.bean))
                        .flatMap(step -> BROKERS.firstOfEach(step).stream())
                        .anyMatch(outline::sendsToOwnBroker),
                FindingId.KEY_BEFORE_COMMIT,
                "it sends to the broker of its transacted consumer inside idempotentConsumer. If that transaction"
                        + " rolls back after a key is marked, the sent message is lost",
                "Give the consumer a"
                        + " transactionManager with transactionSynchronization=SYNCHRONIZATION_ALWAYS, or send through"
                        + " a component with a connection factory of its own");
    }

    /** Returns keyed steps that send in a transaction whose commit no repository sees, also in called routes. */
    static Stream<OutlineStep> stepsBeforeUnseenCommit(RouteOutline outline) {
        return commitsUnseen(outline.route().getEndpoint())
                ? KEYS_AROUND_SENDS.firstOfEach(outline.root()).stream()
                : Stream.empty();
    }

    private static List<?> keysAndBrokersOf(OutlineStep step) {
        return step.bean instanceof FeatureMarkers.Keys keys
                ? BROKERS.firstOfEach(step).stream()
                        .flatMap(send -> RouteOutline.brokersOf(send).stream())
                        .map(broker -> List.of(keys, broker))
                        .toList()
                : List.of();
    }

    private static boolean staysInTransaction(OutlineStep step) {
        return step.isOnMainPath() && !step.is("wireTap");
    }

    /** Whether the consumer commits a transaction after its route, of which the repository learns nothing. */
    private static boolean commitsUnseen(Endpoint consumer) {
        return ConsumerTable.profileOf(consumer).has(Trait.SHARES_SESSION)
                && !CurrentTransaction.areReportedBy(option(consumer, "transactionManager"));
    }

    private void checkFolder(FolderOptions folder) {
        boolean marks = folder.is("idempotentRepository", repository);
        boolean leasesOnly = folder.is("inProgressRepository", repository);
        refuseIf(
                marks && leasesOnly,
                "as both idempotentRepository and inProgressRepository, it would find each file in progress",
                "Set only one of them");
        if (marks) {
            checkIdempotent(folder);
        } else if (leasesOnly) {
            checkInProgress(folder);
        } else {
            return;
        }
        warnIf(
                folder.get("preMove") != null,
                FindingId.PRE_MOVE_WITH_REPOSITORY,
                "with preMove, no member finds a file again after a crash",
                "Remove that option");
        warnIf(
                !folder.isLocal()
                        && (folder.get("move") != null || folder.is("delete", true))
                        && ENDS_BEHIND_SEDA.findsFrom(outline.root()),
                FindingId.REMOTE_MOVE_BEHIND_QUEUE,
                "behind seda:, Camel moves or deletes a remote file over the connection that its consumer is using. If that"
                        + " fails, the file runs again",
                "Set waitForTaskToComplete=Always on the seda: step");
    }

    private void checkIdempotent(FolderOptions folder) {
        boolean readLock = folder.hasIdempotentReadLock();
        refuseIf(
                readLock && !folder.isLocal(),
                "Camel ignores readLock=" + folder.get("readLock") + " on a remote folder",
                "Use inProgressRepository, or idempotent=true with noop=true");
        refuseIf(
                readLock && folder.isIdempotent(),
                "with readLock=" + folder.get("readLock")
                        + ", idempotent=true skips every file, and noop=true implies it",
                "Set idempotent=false");
        refuseIf(
                !readLock && !folder.isIdempotent(),
                "Camel does not use idempotentRepository here",
                "Set " + (folder.isLocal() ? "readLock=idempotent" : "idempotent=true"));
        refuseIf(
                !readLock && folder.is("idempotentEager", false),
                "with idempotentEager=false, Camel never marks a file as done",
                "Remove that option");
        checkKeys(folder, readLock);
    }

    private void checkKeys(FolderOptions folder, boolean readLock) {
        warnIf(
                folder.get("idempotentKey") == null && folder.is("noop", false),
                FindingId.FILE_NAME_AS_KEY,
                "a new file with the name of a finished one is skipped",
                "Set idempotentKey=${file:name}-${file:size}-${file:modified}" + NEW_KEY);
        warnIf(
                readLock
                        && !folder.hasKeyWhenListed()
                        && folder.is("noop", true)
                        && !folder.is("maxMessagesPerPoll", 0),
                FindingId.FINISHED_FILES_FILL_POLL,
                "with noop=true and extendedAttributes or a strategy of its own, finished files fill"
                        + " maxMessagesPerPoll, and later files are never reached",
                "Remove maxMessagesPerPoll");
        warnIf(
                !readLock && folder.is("readLock", "changed") && folder.hasKeyThatGrows(),
                FindingId.KEY_GROWS,
                "with readLock=changed, the idempotentKey of a file changes while it grows, so it may run more than once",
                folder.isLocal()
                        ? "Set readLock=idempotent-changed and idempotent=false"
                        : "Use doneFileName, or set idempotentKey=${file:name}" + NEW_KEY);
    }

    private void checkInProgress(FolderOptions folder) {
        refuseIf(
                folder.isLocal(),
                "with inProgressRepository, file: starts exchanges for files that another member has finished",
                "Use readLock=idempotent and idempotentRepository");
        warnIf(
                folder.is("noop", true),
                FindingId.IN_PROGRESS_WITH_NOOP,
                "inProgressRepository does not remember finished files, and noop=true leaves them in the folder",
                "Use idempotentRepository instead");
    }

    private void refuseIf(boolean broken, String reason, String cure) {
        if (broken && warnings.stream().noneMatch(risk -> risk.id() == FindingId.REPOSITORY_REFUSED)) {
            warnings.add(new Risk(FindingId.REPOSITORY_REFUSED, "cannot use " + repository + ": " + reason, cure));
        }
    }

    private void warnIf(boolean risky, FindingId id, String harm, String cure) {
        if (risky) {
            warnings.add(new Risk(id, "uses " + repository + ", but " + harm, cure));
        }
    }
}
