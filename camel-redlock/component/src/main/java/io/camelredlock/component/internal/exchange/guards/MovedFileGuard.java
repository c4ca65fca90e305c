// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.guards;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.StatelessAdvice;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.component.file.FileEndpoint;
import org.apache.camel.component.file.GenericFile;
import org.apache.camel.component.file.GenericFileOnCompletion;
import org.apache.camel.component.file.GenericFileOperationFailedException;
import org.apache.camel.component.file.GenericFileOperations;
import org.apache.camel.component.file.GenericFileProcessStrategy;
import org.apache.camel.component.file.strategy.GenericFileDeleteProcessStrategy;
import org.apache.camel.component.file.strategy.GenericFileRenameProcessStrategy;
import org.apache.camel.component.file.strategy.GenericFileRenamer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@code file:} consumer from deleting a file that another member has moved. Thread-safe.
 *
 * <p>Camel deletes the target of a move first, and only then notices that the source is gone. Two members move the
 * same file if both poll its folder, or if a leader's step outlasts its term. Either may be the second, so the guard
 * does not ask whose lease has ended. It leaves remote folders alone, where each look would cost a listing.
 */
public record MovedFileGuard() implements StatelessAdvice {

    /** Whether the route polls a local folder with Camel's own strategy. It needs camel-file. */
    public static boolean fits(Route route) {
        return EndpointInspector.sourceOf(route.getEndpoint()) instanceof FileEndpoint folder
                && folder.getProcessStrategy() == null;
    }

    /** Looks for the strategy at each exchange, because each term has a new consumer. */
    @Override
    public void enter(Exchange exchange) {
        for (Object completion : FileCompletions.listOf(exchange)) {
            if (completion instanceof GenericFileOnCompletion<?> ofFile) {
                guardMovesOf(FileCompletions.strategyOf(ofFile));
            }
        }
    }

    private static <T> void guardMovesOf(@Nullable GenericFileProcessStrategy<T> strategy) {
        if (strategy instanceof GenericFileRenameProcessStrategy<T> moving) {
            moving.setBeginRenamer(guarded(moving.getBeginRenamer()));
            moving.setCommitRenamer(guarded(moving.getCommitRenamer()));
            moving.setFailureRenamer(guarded(moving.getFailureRenamer()));
        } else if (strategy instanceof GenericFileDeleteProcessStrategy<T> deleting) {
            deleting.setBeginRenamer(guarded(deleting.getBeginRenamer()));
            deleting.setFailureRenamer(guarded(deleting.getFailureRenamer()));
        }
    }

    private static <T> @Nullable GenericFileRenamer<T> guarded(@Nullable GenericFileRenamer<T> renamer) {
        return renamer == null || renamer instanceof GuardedRenamer ? renamer : new GuardedRenamer<>(renamer);
    }

    /**
     * Refuses a move whose source is gone and whose target exists. Camel treats the exception like that of the move
     * itself: it logs it, and the exchange keeps its outcome.
     */
    private record GuardedRenamer<T>(GenericFileRenamer<T> renamer) implements GenericFileRenamer<T> {

        @Override
        public GenericFile<T> renameFile(GenericFileOperations<T> folder, Exchange exchange, GenericFile<T> file) {
            GenericFile<T> target = renamer.renameFile(folder, exchange, file);
            if (!folder.existsFile(file.getAbsoluteFilePath()) && folder.existsFile(target.getAbsoluteFilePath())) {
                throw new GenericFileOperationFailedException("Skipped the move of " + file.getAbsoluteFilePath()
                        + ", because that file is gone and " + target.getAbsoluteFilePath() + " exists. Another"
                        + " member may have taken it too, so check your data for a repeat");
            }
            return target;
        }
    }
}
