// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.Resource;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads and changes the keys of a {@link ModelServer} without a script, as an operator or another library would. */
public abstract class ModelKeys {

    public abstract ServerData data();

    /** Only for a server that runs the model of the scripts. */
    ModelStore store() {
        return (ModelStore) data();
    }

    /** The time on the server's clock. */
    public abstract long nowMillis();

    public ModelLedger ledger() {
        return store().ledger();
    }

    public boolean hasCounter(Resource resource) {
        store().expireMeta(resource, nowMillis());
        return store().hasCounter(resource);
    }

    /** Another client, one of another library maybe, takes the resource. */
    public void takeBy(String member, Resource resource, Duration ttl) {
        long end = nowMillis() + ttl.toMillis();
        store().put(resource, new ModelStore.Own("foreign", end));
        ModelStore.Meta meta = store().meta(resource);
        store().put(resource, new ModelStore.Meta(meta.counter(), member, end, meta.vanishedMillis()));
    }

    /** Deletes the key without notifying anybody. */
    public void delete(Resource resource) {
        data().remove(resource);
    }

    /** Deletes the key and its metadata. */
    public void deleteAll(Resource resource) {
        data().remove(resource);
        data().removeMeta(resource);
    }

    /** Removes the end of the latest unreleased grant from the meta hash (S-T8). */
    void forgetUnreleased(Resource resource) {
        ModelStore.Meta meta = store().meta(resource);
        store().put(resource, new ModelStore.Meta(meta.counter(), meta.member(), meta.endMillis(), 0));
    }

    public void setCounter(Resource resource, long value) {
        data().setCounter(resource, value);
    }

    /** Until when the resource is held; empty if it is free. */
    public Optional<Duration> timeLeft(Resource resource) {
        return Optional.ofNullable(data().own(resource, nowMillis()))
                .map(own -> Duration.ofMillis(own.endMillis() - nowMillis()));
    }

    public Optional<String> token(Resource resource) {
        return Optional.ofNullable(data().own(resource, nowMillis())).map(ModelStore.Own::token);
    }

    public String forcedToken(Resource resource) {
        return data().forced(resource);
    }

    public String lastHolder(Resource resource) {
        return data().holder(resource);
    }

    /** The number of the mark, if it counts. */
    public OptionalLong markOf(Resource mark) {
        return store().marks().number(mark, nowMillis());
    }

    /** How long the mark stays; 0 if it does not count. */
    public long markMillisLeft(Resource mark) {
        return store().marks().millisLeft(mark, nowMillis());
    }

    public boolean isHeld(Resource resource) {
        return data().own(resource, nowMillis()) != null;
    }

    /** Whether that member holds the resource here, under a fencing token that is no lower. */
    public boolean isHeldBy(String member, Resource resource, long fence) {
        return isHeld(resource) && lastHolder(resource).equals(member) && data().counter(resource) >= fence;
    }
}
