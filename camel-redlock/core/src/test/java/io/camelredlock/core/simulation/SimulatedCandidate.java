// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Loss;
import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.Exhaustion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Competes in an election, stops or abandons it at random, and returns. */
final class SimulatedCandidate implements SimulatedClient.Work, ElectionListener {

    static final Resource LEADERSHIP = Resource.leadership("boss");

    private final SimulatedClient process;
    private final SplittableRandom random;
    private final LeaderElection election;
    private final @Nullable LeaderWork work;
    private @Nullable Holding workedIn;
    private long steps = -1;
    private long lastToken;
    private int terms;
    private String ledOn = "";
    private boolean heardGain;
    private boolean away;
    private boolean last;
    private boolean hasLed;

    SimulatedCandidate(SimulatedClient process) {
        this.process = process;
        this.random = process.world().random();
        this.election = process.redlock().election(LEADERSHIP.name(), this);
        this.work = process.world().hasLongWork() ? new LeaderWork(process, election) : null;
        process.world().referee().watch(this);
        process.waits().wants(List.of(LEADERSHIP));
    }

    ClientClock clock() {
        return process.clock();
    }

    String memberId() {
        return election.memberId();
    }

    @Override
    public void begin() {
        away = false;
        termIsOver();
        election.start();
        if (last) {
            leaveWhenLeading();
        } else {
            process.later(this::change, keepsTerms() ? 60_000 : 10_000);
        }
    }

    private void change() {
        if (last) {
            return;
        }
        away = true;
        heardGain = false; // the listener does not hear of a voluntary end
        switch (random.nextInt(3)) {
            case 0 ->
                process.ask("an orderly stop", Duration.ofSeconds(1), () -> election.stop(drained()))
                        .whenComplete((left, failure) -> comeBack());
            case 1 ->
                process.ask("a disabling", Duration.ofSeconds(1), () -> election.disable(drained()))
                        .whenComplete((left, failure) -> comeBack());
            default -> {
                endWork();
                election.abandon();
                comeBack();
            }
        }
    }

    /** Work that ends within a second. */
    private CompletableFuture<Void> drained() {
        CompletableFuture<Void> drained = new CompletableFuture<>();
        process.later(
                () -> {
                    endWork();
                    drained.complete(null);
                },
                1_000);
        return drained;
    }

    private void endWork() {
        if (work != null) {
            work.endAll();
        }
    }

    private void comeBack() {
        process.later(this::begin, 500);
    }

    /** The term that began since the last call, or null. */
    @Nullable
    Holding newTerm() {
        if (steps == clock().steps()) {
            return null; // it has done nothing since
        }
        steps = clock().steps();
        long token = leadingToken();
        String extendedOn = process.links().get(0).extendedOn();
        if (token != 0 && token == lastToken && keepsTerms() && !extendedOn.equals(ledOn)) {
            process.world().figures().count(Figures.Figure.TERMS_KEPT);
        }
        ledOn = extendedOn;
        if (work != null && workedIn != null && !workedIn.isValid()) {
            workedIn = null;
            work.outlastTerm();
        }
        if (token == 0 || token == lastToken) {
            return null;
        }
        lastToken = token;
        Holding term = new Leadership(token);
        if (work != null && !last) {
            workedIn = term;
            work.begin(term);
        }
        return term;
    }

    private boolean keepsTerms() {
        return process.redlock().options().takeover().hasRollCall();
    }

    /**
     * The next term is another one even if its token is the same, as it can be where counters were lost and clocks
     * stepped.
     */
    private void termIsOver() {
        terms++;
        lastToken = 0;
    }

    private long leadingToken() {
        return election.fencingToken().orElse(0);
    }

    @Override
    public void gained(LeaderElection by) {
        if (by.isLeader()) { // otherwise the callback is late, and we may have left that term
            if (heardGain) {
                process.world().referee().report(memberId() + " was not told that it had lost the leadership");
            }
            heardGain = true;
        }
        throwMaybe();
    }

    @Override
    public void lost(LeaderElection by, Loss loss) {
        heardGain = false;
        if (leadingToken() != lastToken) { // otherwise the callback is late, and a new term has begun
            termIsOver();
        }
        throwMaybe();
    }

    @Override
    public void leaderChanged(LeaderElection by, Optional<String> leader) {
        throwMaybe();
    }

    private void throwMaybe() {
        if (process.world().extras().contains(Extra.NO_THREADS)) {
            throw new Exhaustion.Broken();
        }
    }

    @Override
    public void wantOnceMore() {
        last = true;
        endWork();
        if (!away) { // otherwise it comes back when its work has ended
            leaveWhenLeading();
        }
    }

    /** Each leads once and makes room for the next. */
    private void leaveWhenLeading() {
        if (heardGain && election.isLeader()) {
            hasLed = true;
            heardGain = false;
            election.stop(CompletableFuture.completedFuture(null));
        } else {
            process.later(this::leaveWhenLeading, 100);
        }
    }

    @Override
    public String missing() {
        return !last || hasLed ? "" : memberId() + " did not lead, or was not told; leader: " + election.leader();
    }

    /** One term. */
    private final class Leadership implements Holding {
        private final long token;
        private final int term = terms;

        Leadership(long token) {
            this.token = token;
        }

        @Override
        public Map<Resource, Long> tokens() {
            return Map.of(LEADERSHIP, token);
        }

        @Override
        public boolean isValid() {
            return term == terms && leadingToken() == token;
        }

        @Override
        public Duration remaining() {
            return isValid() ? election.remaining() : Duration.ZERO;
        }
    }
}
