// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.core.recipes.Once;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.Expression;
import org.apache.camel.Route;
import org.apache.camel.component.file.GenericFile;
import org.apache.camel.spi.SynchronizationRouteAware;
import org.apache.camel.support.ExchangeHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A key that the read lock of a local file has taken, so that only one member processes that file. Thread-safe.
 *
 * <p>A key that contains the size or the time changes while the file grows, so each member may list the file under
 * another key. A second lease on the file's path keeps them apart. The lease on the key keeps two files with one key
 * apart, and writes the mark. If the file has changed by the time its route starts, the key that later polls will
 * compute is marked as done instead.
 *
 * <p>The key ends with its exchange, as the consumer's options say. Camel's own call may never come, because Camel
 * computes the key again from headers that the route may have changed.
 */
final class FileKey extends TakenKey implements SynchronizationRouteAware {

    /** The name on Redis under which all repositories lease the paths of files. */
    private static final String PATHS = "#paths";

    private static final Logger LOG = LoggerFactory.getLogger(FileKey.class);

    private final Listing listing;
    private final @Nullable Lease pathLease;
    private final RepositoryParts repository;
    private final AtomicBoolean routed = new AtomicBoolean();

    /** The claim on the key that the file has when its route starts, if that differs from the listed key. */
    private volatile Once.@Nullable Claim finalClaim;

    private volatile String markedKey;
    private volatile @Nullable Supplier<Optional<String>> worker;

    /** The parts of its repository that a key needs. */
    record RepositoryParts(RepositorySettings settings, CamelEngine engine, Once once, RepositoryOperations keys) {}

    /** A file as a poll has listed it. {@code unrouted} is a copy of its exchange, which no route changes. */
    private record Listing(FolderOptions folder, Exchange unrouted) {

        String header(String name) {
            return Objects.requireNonNull(unrouted.getMessage().getHeader(name, "", String.class));
        }

        long number(String header) {
            return Objects.requireNonNull(unrouted.getMessage().getHeader(header, 0L, Long.class));
        }

        /**
         * Returns the listed file. Camel updates this object when the read lock has stopped waiting. Unlike a header,
         * no route can clear it.
         */
        GenericFile<?> file() {
            return (GenericFile<?>)
                    Objects.requireNonNull(unrouted.getProperty(ExchangePropertyKey.FILE_EXCHANGE_FILE));
        }

        /**
         * Returns the file that the exchange carries. With preMove, Camel updates that copy instead of the listed file.
         */
        GenericFile<?> fileIn(Exchange exchange) {
            return exchange.getProperty(ExchangePropertyKey.FILE_EXCHANGE_FILE) instanceof GenericFile<?> moved
                            && file().getAbsoluteFilePath().equals(moved.getCopyFromAbsoluteFilePath())
                    ? moved
                    : file();
        }

        /** Returns the key of the file in another state. Empty if the state or the key is the same. */
        Optional<String> keyAt(long otherSize, long otherModified, String listedKey) {
            if (!(folder.get("idempotentKey") instanceof Expression key)
                    || (otherSize == number(Exchange.FILE_LENGTH)
                            && otherModified == number(Exchange.FILE_LAST_MODIFIED))) {
                return Optional.empty();
            }
            Exchange changed = unrouted.copy();
            changed.getMessage().setHeader(Exchange.FILE_LENGTH, otherSize);
            changed.getMessage().setHeader(Exchange.FILE_LAST_MODIFIED, otherModified);
            return Optional.ofNullable(key.evaluate(changed, String.class)).filter(other -> !other.equals(listedKey));
        }
    }

    private FileKey(
            String key,
            Once.Claim claim,
            Exchange owner,
            Listing listing,
            @Nullable Lease pathLease,
            RepositoryParts repository) {
        super(key, claim, owner, KEYS_END);
        this.markedKey = key;
        this.listing = listing;
        this.pathLease = pathLease;
        this.repository = repository;
    }

    /**
     * Takes the key for an exchange from a {@code file:} endpoint. Empty if this poll must skip the file.
     *
     * <p>The path comes first. Otherwise a member that is about to skip the file could hold its later key, just when
     * the worker wants to take that.
     */
    static Optional<TakenKey> take(String key, Exchange owner, RepositoryParts repository) throws InterruptedException {
        FolderOptions folder = FolderOptions.of(Objects.requireNonNull(owner.getFromEndpoint()))
                .orElseThrow();
        Once once = repository.once();
        if (folder.get("idempotentKey") == null) { // the key is the path
            return once.tryBegin(key)
                    .map(claim -> new FileKey(key, claim, owner, new Listing(folder, owner.copy()), null, repository));
        }
        if (once.isDone(key)) {
            return Optional.empty();
        }
        Listing listing = new Listing(folder, owner.copy());
        Optional<Lease> pathLease = leasePath(listing, repository);
        Optional<Once.Claim> claim = Optional.empty();
        try {
            if (pathLease.isPresent() && !isFinishedSince(listing, key, once)) {
                claim = once.tryBegin(key);
            }
            return claim.map(begun -> new FileKey(key, begun, owner, listing, pathLease.orElseThrow(), repository));
        } finally {
            if (claim.isEmpty()) {
                pathLease.ifPresent(Lease::releaseAsync);
            }
        }
    }

    /**
     * Tries to lease the file's path. The path is relative, because members may mount the folder in different places.
     */
    private static Optional<Lease> leasePath(Listing listing, RepositoryParts repository) throws InterruptedException {
        RepositorySettings settings = repository.settings();
        Redlock redlock = repository.engine().redlock();
        String pathLease =
                settings.name() + ":" + listing.header("CamelFileRelativePath").replace(File.separatorChar, '/');
        return redlock.acquire(redlock.marks(PATHS, Duration.ofMillis(settings.retention()))
                .request(pathLease)
                .timeout(Duration.ZERO)
                .autoExtend(true)
                .maxHold(Duration.ofMillis(settings.maxHold())));
    }

    /** Whether another member has finished the file since this one listed it, under the key of a later size or time. */
    private static boolean isFinishedSince(Listing listing, String key, Once once) {
        File now = new File(listing.header("CamelFileAbsolutePath"));
        boolean isDone = listing.keyAt(now.length(), now.lastModified(), key)
                .filter(once::isDone)
                .isPresent();
        return isDone || !now.exists();
    }

    @Override
    List<Lease> leases() {
        Once.Claim later = finalClaim;
        return Stream.of(claim().lease(), pathLease, later == null ? null : later.lease())
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    void watchWork(Redlock redlock, Supplier<Optional<String>> present) {
        super.watchWork(redlock, present);
        worker = present;
        Optional.ofNullable(pathLease).ifPresent(this::watchWork);
    }

    /** Lets a further lease of the file last as long as its key. */
    private void watchWork(Lease further) {
        Supplier<Optional<String>> present = worker;
        if (present != null) {
            repository.engine().redlock().threadLocks().watchWork(further, present);
        }
    }

    @Override
    public SynchronizationRouteAware getRouteSynchronization() {
        return this;
    }

    /** If the file has changed since it was listed, this takes its new key too, in order to mark that one. */
    @Override
    public void onBeforeRoute(Route route, Exchange exchange) {
        if (wasTakenBy(exchange)) {
            takeProcessed(listing.fileIn(exchange));
        }
    }

    @Override
    public void onAfterRoute(Route route, Exchange exchange) {}

    /**
     * Takes the key of the file in the state in which the route gets it. Camel has updated the size and the time once,
     * when the read lock stopped waiting.
     */
    private void takeProcessed(GenericFile<?> file) {
        if (routed.getAndSet(true)) {
            return;
        }
        try {
            Optional<String> key = listing.keyAt(file.getFileLength(), file.getLastModified(), key());
            if (key.isPresent()) {
                finalClaim = repository.once().tryBegin(key.get()).orElse(null);
                markedKey = finalClaim == null ? key() : key.get();
                Optional.ofNullable(finalClaim).map(Once.Claim::lease).ifPresent(this::watchWork);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException failure) {
            LOG.warn("A file has grown since it was listed, and may run again: {}", failure.getMessage());
        }
    }

    @Override
    boolean confirm(@Nullable Exchange caller, RepositoryOperations keys) {
        if (caller != null && isUnfinished(caller)) {
            keys.release(this);
            return false;
        }
        // Take the file's final key here, because the exchange of a pollEnrich or a ConsumerTemplate enters no route.
        takeProcessed(caller == null ? listing.file() : listing.fileIn(caller));
        return keys.finish(this);
    }

    /** Whether the route rolled the work back without an exception, or the loss of the lease has cut it short. */
    private boolean isUnfinished(Exchange exchange) {
        boolean failed = exchange.isFailed() || ExchangeHelper.isFailureHandled(exchange);
        return failed ? !LeaseWatch.of(claim().lease()).isValid() : exchange.isRollbackOnly() || isCutShort();
    }

    @Override
    public void onDone(Exchange exchange) {
        FolderOptions options = listing.folder();
        RepositoryOperations keys = repository.keys();
        boolean removes = options.is(exchange.isFailed() ? "readLockRemoveOnRollback" : "readLockRemoveOnCommit", true);
        int delay = options.get("readLockIdempotentReleaseDelay") instanceof Integer millis ? millis : 0;
        // Without these options, Camel has slept through the delay on this thread.
        boolean later = delay > 0
                && (options.is("readLockIdempotentReleaseAsync", true)
                        || options.get("readLockIdempotentReleaseExecutorService") != null);
        if (!removes) {
            confirm(exchange, keys);
        } else if (later) {
            CamelEngine engine = repository.engine();
            engine.schedule(Duration.ofMillis(delay), () -> engine.routes().execute(() -> keys.release(this)));
        } else {
            keys.release(this);
        }
    }

    @Override
    boolean mark() {
        Once.Claim later = finalClaim;
        try {
            boolean isMarked = later == null ? super.mark() : later.finish();
            if (!isMarked && pathLease != null) { // another member may have listed the file under an earlier key
                Redlock redlock = repository.engine().redlock();
                repository.settings().marksOn(redlock).keepWriting(markedKey, 0, pathLease);
            }
            return isMarked;
        } finally {
            if (later != null) {
                super.free();
            }
            if (pathLease != null) {
                pathLease.releaseAsync();
            }
        }
    }

    @Override
    void free() {
        routed.set(true); // a later confirm must not take a key that nobody would end
        Once.Claim later = finalClaim;
        if (later != null) {
            later.close();
        }
        super.free();
        if (pathLease != null) {
            pathLease.close();
        }
    }
}
