// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelGroup;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelRoute;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.ModelTraces;
import io.camelredlock.core.model.Replication;
import io.camelredlock.core.spi.Incarnation;
import io.camelredlock.core.spi.Mandate;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Feeds {@link ProbeSchedule} and {@link AddressHistory} with what a client finds behind one address. A look-up may be
 * out of date by {@link ModelGroup#longestStaleness}.
 */
final class SimulatedAddress implements ModelRoute {

    private static final long TICK_NANOS = 500_000_000;
    private static final String RETURNED = "returned";

    private final ModelGroup group;
    private final ModelNode link;
    private final ClientClock clock;
    private final RedlockOptions options;
    private final @Nullable Duration addressLag;
    private final AddressHistory history;
    private IntToLongFunction delays = service -> 0;
    private @Nullable ProbeSchedule probes;
    private String checkedRunId = "";
    private boolean isAccepted;

    SimulatedAddress(ModelGroup group, ModelNode link, ClientClock clock, RedlockOptions options) {
        this.group = group;
        this.link = link;
        this.clock = clock;
        this.options = options;
        this.addressLag = switch (group.kind()) {
            case ADDRESS -> ModelGroup.ADDRESS_LAG;
            case NEVER_MOVES -> Duration.ZERO;
            default -> null;
        };
        this.history = new AddressHistory(addressLag, options);
    }

    void start() {
        link.route(this);
        tick();
        clock.repeat(this::tick, TICK_NANOS);
    }

    private void tick() {
        ProbeSchedule schedule = probes;
        if (schedule != null && schedule.isValid(clock.nanos()) && schedule.claimProbe(clock.nanos())) {
            schedule.probed(clock.nanos(), lookUp().map(SimulatedAddress::runId).orElse(""));
        }
        if (mandate() == null) {
            lookUp().ifPresent(this::connect);
        }
    }

    private Optional<ModelServer> lookUp() {
        long stale = Math.min(delays.applyAsLong(0), group.longestStaleness().toNanos());
        if (stale < 0) {
            return Optional.empty();
        }
        ModelServer found = group.masterAt(group.time().nanos() - stale).server();
        if (!found.isReplica()) {
            history.saw(runId(found), clock.nanos());
        }
        return Optional.of(found);
    }

    private void connect(ModelServer server) {
        ProbeSchedule schedule = new ProbeSchedule(addressLag, options, clock.nanos());
        schedule.connected(runId(server));
        probes = schedule;
        checkedRunId = "";
        link.connect(server);
    }

    @Override
    public @Nullable Mandate mandate() {
        return probes != null && probes.isValid(clock.nanos()) ? Mandate.PERMANENT : null;
    }

    @Override
    public Mandate arrive(ModelServer server, Mandate sentWith) {
        if (!checkedRunId.equals(runId(server))) {
            checkedRunId = runId(server);
            checkFirst(server);
        }
        if (!isAccepted) {
            checkForReturn(server);
        }
        if (isAccepted && mandate() != null) {
            group.traces(server).use(options.maxTtl());
            history.uses(checkedRunId, server.check().incarnation().marker());
        }
        return new Mandate(OptionalLong.empty(), history.predecessorLag(followsAnother(server)));
    }

    /** The first check of a connection. A restart of the server has ended the previous connection. */
    private void checkFirst(ModelServer server) {
        Objects.requireNonNull(probes).connected(checkedRunId);
        history.saw(checkedRunId, probes.confirmedNanos());
        isAccepted = false;
        if (history.mayDateFromStart(
                !server.wasPromoted() && !group.hasLostReplicas(server), group.kind() == ModelGroup.Kind.FIXED)) {
            server.markIfUnused();
        }
    }

    private void checkForReturn(ModelServer server) {
        if (history.isReturn(arrival(server), clock.nanos())) {
            server.mark(server.check().incarnation(), RETURNED + group.time().nanos());
        }
        AddressHistory.Arrival marked = arrival(server);
        isAccepted = !marked.marker().isEmpty() && !history.isReturn(marked, clock.nanos());
    }

    private AddressHistory.Arrival arrival(ModelServer server) {
        Incarnation shown = server.check().incarnation();
        boolean isMarked = shown.isMarked();
        long sinceMillis =
                isMarked ? Math.max(shown.markedMillis(), server.stats().startedMillis() + 1_000) : server.nowMillis();
        return new AddressHistory.Arrival(
                shown.runId(),
                isMarked ? shown.marker() : "",
                server.nowMillis() - sinceMillis,
                followsAnother(server),
                group.hasLostReplicas(server),
                lastUse(group.traces(server)).idleMillis());
    }

    /** Every second member may not use sorted sets. */
    private LastMemberTraces lastUse(ModelTraces traces) {
        boolean readsNotes = link.number() % 2 == 0;
        return new LastMemberTraces(
                readsNotes ? traces.noteAgeMillis() : -1, traces.maxTtlMillis(), traces.fingerprintLeftMillis());
    }

    private static boolean followsAnother(ModelServer server) {
        return server.wasPromoted() || server.check().incarnation().marker().startsWith(RETURNED);
    }

    private static String runId(ModelServer server) {
        return server.check().incarnation().runId();
    }

    /** The client has found a replica, and looks the address up again (S-D1). */
    @Override
    public void redirected(String code) {
        lookUp().filter(found -> !found.isReplica()).ifPresent(this::connect);
    }

    @Override
    public OptionalLong checkedNanos() {
        return Objects.requireNonNull(probes).checkedNanos();
    }

    @Override
    public void checkSoon() {
        Objects.requireNonNull(probes).hurry(clock.nanos());
        tick();
    }

    @Override
    public Replication replication(ModelServer server) {
        int replicas = group.replicas(server);
        return new Replication(history.confirmationLag(replicas < 0), replicas, history.predecessorLag(true));
    }

    @Override
    public void delayAnswers(IntToLongFunction nanosByWitness) {
        delays = nanosByWitness;
    }
}
