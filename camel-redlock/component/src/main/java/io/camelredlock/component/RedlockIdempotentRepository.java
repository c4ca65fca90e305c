// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.admin.monitor.EngineMonitor;
import io.camelredlock.component.internal.exchange.steps.StepInterceptor;
import io.camelredlock.component.internal.lock.repository.RepositoryBinding;
import io.camelredlock.component.internal.lock.repository.RepositoryLifecycle;
import io.camelredlock.component.internal.lock.repository.RepositoryOperations;
import io.camelredlock.component.internal.lock.repository.RepositorySettings;
import io.camelredlock.component.internal.support.routes.FeatureMarkers;
import java.util.Objects;
import org.apache.camel.CamelContext;
import org.apache.camel.CamelContextAware;
import org.apache.camel.Exchange;
import org.apache.camel.spi.Configurer;
import org.apache.camel.spi.IdempotentRepository;
import org.apache.camel.spi.Metadata;
import org.apache.camel.support.service.ServiceSupport;
import org.jspecify.annotations.Nullable;

/**
 * Lets a cluster process each message or file once, and loses none to a crash. It serves {@code idempotentConsumer}
 * and the consumers of {@code file:}, {@code ftp:} and {@code sftp:}.
 *
 * <p>Work in progress is a lease, which expires if its member crashes. Finished work is a mark, which Redis keeps for
 * the retention. The repository uses the engine of the redlock component. Stopping it releases nothing, because Camel
 * stops it with any one of its routes.
 *
 * <p>Durations are in milliseconds. Thread-safe once configured.
 *
 * <p>This route skips an order that any member has finished:
 *
 * <!-- from: camel-redlock/component/src/test/java/io/camelredlock/manual/MessagesOnceRoute.java -->
 * <pre>{@code
 * RedlockIdempotentRepository once = new RedlockIdempotentRepository("orders");
 * from("{{orders}}").idempotentConsumer(header("orderId"), once).to("bean:work");
 * }</pre>
 */
@Metadata(
        label = "bean",
        description = "Processes each message or file once in a cluster, with leases and marks on Redis (Redlock)",
        annotations = {"interfaceName=org.apache.camel.spi.IdempotentRepository"})
@Configurer(extended = true, generateConfigurer = false) // pom.xml generates it
@SuppressWarnings("this-escape") // Its parts store the reference, and use it only after the construction.
public class RedlockIdempotentRepository extends ServiceSupport
        implements IdempotentRepository, CamelContextAware, FeatureMarkers.Keys {

    @Metadata(
            description = "The name under which all members share their keys. It must not contain a colon or brace.",
            required = true)
    private @Nullable String name;

    @Metadata(
            description = "How long Redis remembers a finished key.",
            javaType = "java.time.Duration",
            defaultValue = "604800000")
    private long retention = 604_800_000;

    @Metadata(
            description =
                    "The time after which the engine stops extending the lease on a key. If you set it, all time counts, even while the work runs. By default only time without running work counts, as in a stopped queue, except for the files of a remote folder.",
            javaType = "java.time.Duration",
            defaultValue = "3600000")
    private long maxHold = RepositorySettings.DEFAULT_MAX_HOLD;

    private boolean isMaxHoldSet;

    @Metadata(
            description =
                    "How long a message waits while its key is in progress or Redis is down. Defaults to maxHold.",
            javaType = "java.time.Duration")
    private @Nullable Long timeout;

    @Metadata(
            description =
                    "Whether a key is done at the end of its idempotentConsumer block, even if its exchange or transaction fails later. Only for effects that no rollback undoes.",
            defaultValue = "false")
    private boolean markAfterBlock;

    @Metadata(description = "The name of the redlock component.", defaultValue = "redlock", label = "advanced")
    private String component = "redlock";

    private final RepositoryBinding repository = new RepositoryBinding(this, new EngineMonitor(this), this::createKeys);
    private volatile @Nullable CamelContext camelContext;

    /** Creates a repository whose name must still be set. */
    public RedlockIdempotentRepository() {}

    /** Creates a repository with this name. */
    public RedlockIdempotentRepository(String name) {
        this.name = name;
    }

    /**
     * Takes the key for an exchange. In a route it waits until the key is done or free. It throws after the timeout,
     * or sooner if two exchanges wait for each other's keys.
     * For the read lock of a file it behaves like {@link #add(String)}.
     *
     * @return false if the key is done, or if this exchange has taken it already
     */
    @Override
    public boolean add(Exchange exchange, String key) {
        return repository.add(exchange, key);
    }

    /**
     * Tries once to take the key for a consumer that polls.
     *
     * @return false if the key is done or in progress, or if Redis fails; so false does not prove a duplicate
     */
    @Override
    public boolean add(String key) {
        return repository.add(key);
    }

    /** Returns whether the key is done, or will be done when the transaction of the calling thread commits. */
    @Override
    public boolean contains(Exchange exchange, String key) {
        return keys().awaitsOwnCommit(key) || keys().once().isDone(key);
    }

    /** Returns whether the key is done, or in progress in this repository. */
    @Override
    public boolean contains(String key) {
        return keys().isInProgress(key) || keys().once().isDone(key);
    }

    /**
     * Marks the key as done if this exchange has taken it. In a transaction, the mark follows the commit. Logs a
     * failure instead of throwing.
     */
    @Override
    public boolean confirm(Exchange exchange, String key) {
        return keys().confirm(exchange, key);
    }

    /** Marks the key as done if {@link #add(String)} has taken it. Logs a failure instead of throwing. */
    @Override
    public boolean confirm(String key) {
        return keys().confirm(null, key);
    }

    /** Frees the key if this exchange has taken it. A key that is done stays done: see {@link #forget}. */
    @Override
    public boolean remove(Exchange exchange, String key) {
        return keys().remove(exchange, key);
    }

    /** Frees the key if {@link #add(String)} has taken it. A key that is done stays done: see {@link #forget}. */
    @Override
    public boolean remove(String key) {
        return keys().remove(null, key);
    }

    /** Lets a key be processed again, and returns whether it was done. Throws unless every node confirms. */
    public boolean forget(String key) {
        return keys().forget(key);
    }

    /** Forgets all keys that are done. Throws unless every node confirms. */
    @Override
    public void clear() {
        keys().clear();
    }

    @Override
    protected void doStart() {
        keys().prepare();
        RepositoryLifecycle.of(Objects.requireNonNull(camelContext)).start(repository);
    }

    private RepositoryOperations keys() {
        return repository.keys();
    }

    private RepositoryOperations createKeys() {
        CamelContext context = camelContext;
        if (name == null || name.isBlank()) {
            throw new IllegalArgumentException(
                    "name is not set on a RedlockIdempotentRepository: set the name under which all members share their keys");
        }
        if (context == null) {
            throw new IllegalStateException(
                    this + " has no CamelContext: bind it in Camel's registry, or call setCamelContext");
        }
        RepositorySettings settings = new RepositorySettings(
                context.resolvePropertyPlaceholders(name),
                retention,
                maxHold,
                isMaxHoldSet,
                timeout == null ? maxHold : timeout,
                markAfterBlock);
        RedlockComponent redlock =
                context.getComponent(context.resolvePropertyPlaceholders(component), RedlockComponent.class);
        if (redlock.isInit()) {
            redlock.start(); // a split or multicast starts its steps before Camel starts the components
        }
        return new RepositoryOperations(settings, redlock.engine(), redlock.locks());
    }

    @Override
    public @Nullable CamelContext getCamelContext() {
        return camelContext;
    }

    @Override
    public synchronized void setCamelContext(CamelContext context) {
        if (!context.equals(camelContext)) {
            camelContext = context;
            RepositoryLifecycle.of(context).add(repository);
            StepInterceptor.addTo(context);
        }
    }

    public @Nullable String getName() {
        return name;
    }

    /** Sets the name under which all members share their keys. */
    public void setName(@Nullable String name) {
        this.name = name;
    }

    public long getRetention() {
        return retention;
    }

    /** Sets how long Redis remembers a finished key, in milliseconds. */
    public void setRetention(long retention) {
        this.retention = retention;
    }

    public long getMaxHold() {
        return maxHold;
    }

    /** Sets the milliseconds after which the engine stops extending the lease on a key. */
    public void setMaxHold(long maxHold) {
        this.maxHold = maxHold;
        isMaxHoldSet = true;
    }

    public @Nullable Long getTimeout() {
        return timeout;
    }

    /** Sets how long a message waits for its key, in milliseconds; null for {@code maxHold}. */
    public void setTimeout(@Nullable Long timeout) {
        this.timeout = timeout;
    }

    public boolean isMarkAfterBlock() {
        return markAfterBlock;
    }

    /**
     * Sets whether a key is done at the end of its block. Use it for effects that no rollback undoes, such as a mail.
     * Work that a rollback does undo would be lost, because it does not run again.
     */
    public void setMarkAfterBlock(boolean markAfterBlock) {
        this.markAfterBlock = markAfterBlock;
    }

    public String getComponent() {
        return component;
    }

    /** Sets the name of the redlock component. */
    public void setComponent(String component) {
        this.component = component;
    }

    @Override
    public String toString() {
        return "RedlockIdempotentRepository '" + name + "'";
    }
}
