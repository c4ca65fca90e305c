// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.guards;

import io.camelredlock.component.internal.exchange.source.LockFailures;
import io.camelredlock.component.internal.support.camel.PrivateFields;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.camel.Exchange;
import org.apache.camel.component.file.FileEndpoint;
import org.apache.camel.component.file.GenericFile;
import org.apache.camel.component.file.GenericFileEndpoint;
import org.apache.camel.component.file.GenericFileOnCompletion;
import org.apache.camel.component.file.GenericFileOperations;
import org.apache.camel.component.file.GenericFileProcessStrategy;
import org.apache.camel.component.file.strategy.GenericFileNoOpProcessStrategy;
import org.apache.camel.component.file.strategy.GenericFileProcessStrategySupport;
import org.jspecify.annotations.Nullable;

/**
 * Leaves a file whose exchange was {@linkplain LockFailures#cutShort cut short} where the next poll finds it. It skips
 * {@code moveFailed}, keeps the done file, and undoes {@code preMove}, in local and remote folders. For any other
 * outcome it is Camel's completion of the file, whose place it takes. So it also follows the file into a queue.
 */
public final class ParkedFileGuard<T> extends GenericFileOnCompletion<T> {

    private final GenericFileEndpoint<T> folder;
    private final GenericFileOperations<T> operations;

    /** The file's path before {@code preMove}. */
    private final String origin;

    private final @Nullable SharedDoneFile shared;

    @SuppressWarnings("unchecked") // all these fields of one completion have the same type of file
    private ParkedFileGuard(
            GenericFileEndpoint<T> folder,
            GenericFileOperations<?> operations,
            GenericFileProcessStrategy<?> strategy,
            GenericFile<?> file,
            String origin,
            Map<String, Set<String>> givenBack) {
        super(folder, (GenericFileOperations<T>) operations, strategy, (GenericFile<T>) file, origin);
        this.folder = folder;
        this.operations = (GenericFileOperations<T>) operations;
        this.origin = origin;
        shared = SharedDoneFile.isUsedBy(folder) ? new SharedDoneFile(folder, operations, origin, givenBack) : null;
    }

    /**
     * Guards the files that a consumer or a step has given to the exchange. It needs camel-file. Each completion keeps
     * its position, which decides whether a file moves before or after its lock is released.
     */
    public static void guardFilesOf(Exchange exchange, Map<String, Set<String>> givenBack) {
        List<Object> completions = FileCompletions.listOf(exchange);
        for (int i = 0; i < completions.size(); i++) {
            if (completions.get(i).getClass() == GenericFileOnCompletion.class) {
                completions.set(i, guarded((GenericFileOnCompletion<?>) completions.get(i), givenBack));
            }
        }
    }

    public static void requireFields(String user) {
        FileCompletions.requireFields(user);
        PrivateFields.require(
                user, GenericFileOnCompletion.class, "endpoint", "operations", "file", "absoluteFileName");
    }

    /** Camel ignores moveFailed and preMove if the user has set a processStrategy. */
    private static GenericFileOnCompletion<?> guarded(
            GenericFileOnCompletion<?> plain, Map<String, Set<String>> givenBack) {
        GenericFileProcessStrategy<?> strategy = FileCompletions.strategyOf(plain);
        if (PrivateFields.read(plain, "endpoint", GenericFileEndpoint.class) instanceof GenericFileEndpoint<?> folder
                && (folder.getMoveFailed() != null || folder.getPreMove() != null || SharedDoneFile.isUsedBy(folder))
                && folder.getProcessStrategy() == null
                && PrivateFields.read(plain, "operations", GenericFileOperations.class)
                        instanceof GenericFileOperations<?> operations
                && strategy != null
                && PrivateFields.read(plain, "file", GenericFile.class) instanceof GenericFile<?> file
                && PrivateFields.read(plain, "absoluteFileName", String.class) instanceof String origin) {
            ParkedFileGuard<?> guard = new ParkedFileGuard<>(folder, operations, strategy, file, origin, givenBack);
            guard.setExceptionHandler(plain.getExceptionHandler());
            return guard;
        }
        return plain;
    }

    @Override
    protected void processStrategyRollback(
            GenericFileProcessStrategy<T> strategy, Exchange exchange, GenericFile<T> file) {
        if (!goesBack(exchange) || !(strategy instanceof GenericFileProcessStrategySupport<T> moving)) {
            super.processStrategyRollback(strategy, exchange, file);
            return;
        }
        GenericFileNoOpProcessStrategy<T> onlyReleasing = new GenericFileNoOpProcessStrategy<>();
        onlyReleasing.setExclusiveReadLockStrategy(moving.getExclusiveReadLockStrategy());
        super.processStrategyRollback(onlyReleasing, exchange, file);
        if (folder.getPreMove() != null) {
            try {
                moveBack(file.getAbsoluteFilePath());
            } catch (IOException | RuntimeException failed) {
                handleException(
                        "Could not move " + file.getAbsoluteFilePath() + " back to " + origin
                                + ". Its import was cut short, so move it into its folder by hand",
                        exchange,
                        failed);
            }
        }
        if (shared != null) {
            changeDoneFile(exchange, shared::keep);
        }
    }

    /** If no later poll may find the file, {@code moveFailed} is its only handler. */
    private boolean goesBack(Exchange exchange) {
        return LockFailures.cutShort(exchange)
                && (folder.getMoveFailed() == null
                        || !ConsumerTable.profileOf(folder).has(Trait.IN_DOUBT));
    }

    /** Never replaces a new file that has taken the name. */
    private void moveBack(String moved) throws IOException {
        if (folder instanceof FileEndpoint) {
            Files.move(Path.of(moved), Path.of(origin));
        } else if (operations.existsFile(origin) || !operations.renameFile(moved, origin)) {
            throw new IOException("The name is taken, or the server has refused the move");
        }
    }

    @Override
    protected void handleDoneFile(Exchange exchange) {
        if (goesBack(exchange)) {
            return;
        }
        SharedDoneFile done = shared;
        if (done == null) {
            super.handleDoneFile(exchange);
        } else {
            changeDoneFile(exchange, () -> done.finish(() -> super.handleDoneFile(exchange)));
        }
    }

    private void changeDoneFile(Exchange exchange, Runnable change) {
        try {
            change.run();
        } catch (RuntimeException failed) {
            handleException(
                    "Could not keep the done file of " + origin
                            + " in order. If files stay in its folder, write it again",
                    exchange,
                    failed);
        }
    }
}
