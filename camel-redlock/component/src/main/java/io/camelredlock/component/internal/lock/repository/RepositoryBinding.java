// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import io.camelredlock.component.internal.admin.monitor.EngineMonitor;
import io.camelredlock.component.internal.exchange.steps.IdempotentConsumerStep;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.spi.IdempotentRepository;
import org.apache.camel.spi.UnitOfWork;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of one {@code RedlockIdempotentRepository} in its context: its {@link RepositoryOperations}, the folders
 * that poll with it, and its MBean. Thread-safe.
 *
 * <p>Camel calls {@code add} both for a message in an {@code idempotentConsumer} and for a file that a poll has listed.
 * This class tells the two apart. A message waits while another member works on its key. A poll instead skips that file
 * at once, and skips finished files without a round trip for each.
 */
public final class RepositoryBinding {

    private static final Logger LOG = LoggerFactory.getLogger(RepositoryBinding.class);

    final IdempotentRepository bean;
    private final EngineMonitor monitor;
    private final Supplier<RepositoryOperations> newKeys;
    private final AtomicBoolean warned = new AtomicBoolean();
    private volatile @Nullable RepositoryOperations keys;

    /**
     * The folder with {@code idempotent=true} that keeps its files. It is remembered here, because its consumer passes
     * nothing but the key when it asks.
     */
    private volatile FinishedKeyCache.@Nullable Folder listed;

    public RepositoryBinding(IdempotentRepository bean, EngineMonitor monitor, Supplier<RepositoryOperations> newKeys) {
        this.bean = bean;
        this.monitor = monitor;
        this.newKeys = newKeys;
    }

    /** Returns the keys, and creates them at the first call, because Camel may use a repository before it starts it. */
    public RepositoryOperations keys() {
        RepositoryOperations known = keys;
        return known != null ? known : createKeys();
    }

    private synchronized RepositoryOperations createKeys() {
        RepositoryOperations created = Objects.requireNonNullElseGet(keys, newKeys);
        keys = created;
        return created;
    }

    /** Takes a key for a route, or for the read lock of a file. */
    public boolean add(Exchange exchange, String key) {
        Optional<IdempotentConsumerStep.Block> block = IdempotentConsumerStep.takeBlockOf(bean);
        if (!isFromPoll(exchange)) {
            boolean isTaken = keys().add(exchange, key, block);
            if (!isTaken && block.isPresent()) {
                // With this note of an earlier attempt, Camel 4.24 would run the block without the key.
                exchange.removeProperties("CamelIdempotentConsumerKeyOwner-*");
            }
            return isTaken;
        }
        FolderOptions.ofLocalFile(exchange)
                .filter(folder -> canSkipFinished(folder) && !FinishedFileFilter.isInstalledIn(folder))
                .ifPresent(this::serveLate);
        return keys().tryAdd(exchange, key);
    }

    /** Takes a key for a consumer that lists files. */
    public boolean add(String key) {
        FinishedKeyCache.Folder folder = listed;
        return (folder == null || keys().isOpen(key, folder)) && keys().tryAdd(null, key);
    }

    /**
     * Whether a read lock asks for the key, and not a step: the exchange has entered no route yet. Its unit of work
     * does not tell, because a pooled exchange always has one.
     */
    private static boolean isFromPoll(Exchange exchange) {
        UnitOfWork work = exchange.getUnitOfWork();
        return work == null
                || (work.getRoute() == null && exchange.getProperty(ExchangePropertyKey.FILE_EXCHANGE_FILE) != null);
    }

    /** Prepares an endpoint before its first poll. A further call does no harm. */
    void serve(FolderOptions options, boolean startsRoute) {
        FolderKeyLister folder = new FolderKeyLister(options);
        if (canSkipFinished(options)) {
            folder = FinishedFileFilter.installIn(folder, this::keys);
        } else if (options.is("idempotentRepository", bean) && options.isIdempotent()) {
            StableFileKeyExpression.keepFor(folder.endpoint);
            listed = folder.keepsFiles() ? folder : listed;
        }
        if (startsRoute) {
            folder.startsRoute();
        }
    }

    /**
     * Whether we may wrap the endpoint's inProgressRepository to skip finished files. If that is one of our
     * repositories, it stays unwrapped, so that the check of the route finds and refuses it.
     */
    private boolean canSkipFinished(FolderOptions folder) {
        return folder.is("idempotentRepository", bean)
                && folder.isLocal()
                && folder.hasIdempotentReadLock()
                && folder.hasKeyWhenListed()
                && !bean.getClass().isInstance(folder.get("inProgressRepository"));
    }

    private void serveLate(FolderOptions folder) {
        serve(folder, false);
        if (folder.is("noop", true) && !warned.getAndSet(true)) {
            LOG.warn(
                    "{} serves a folder whose endpoint Camel has not registered, so the first poll may find only a finished"
                            + " file. Remove cacheSize=-1 from the pollEnrich, or give it a timeout that covers two polls",
                    bean);
        }
    }

    void registerMBean() {
        RepositoryOperations started = keys();
        monitor.registerMBean(new ManagedRepository(started), "repository", started.name());
    }

    void unregisterMBean() {
        monitor.unregister();
    }

    /**
     * Forgets the keys and the folders, because after a restart the context has another component and other endpoints.
     */
    void reset() {
        keys = null;
        listed = null;
    }
}
