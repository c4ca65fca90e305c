// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import io.camelredlock.core.internal.round.NodeTrust;
import io.camelredlock.core.model.ModelStore;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.ClockSample;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Random commands and faults. All times are multiples of ten seconds, except ttls, which end in five. */
final class RandomSteps {

    private static final List<Resource> RESOURCES = ModelAndRedis.RESOURCES;
    private static final List<Resource> LOCKS = RESOURCES.stream()
            .filter(resource -> resource.space() == Resource.Space.LOCK)
            .toList();
    private static final List<Token> TOKENS =
            Stream.of("1", "2", "3").map(digit -> new Token(digit.repeat(32))).toList();

    /** The token of each client's claim, of which that client is an heir. */
    private static final List<Token> CLAIMS = Stream.of("1", "2", "3")
            .map(digit -> new Token(digit.repeat(16) + "!"))
            .toList();

    private static final List<Token> GRANTS = Stream.of(
                    CLAIMS.get(0), TOKENS.get(0), TOKENS.get(1), TOKENS.get(2), CLAIMS.get(1))
            .map(token -> new Token(new ModelStore.Own(token.value(), 0).name()))
            .toList();

    /** Longer than any lease. */
    private static final long CLOCK_STEP_MILLIS = 120_000;

    private static final Verb[] VERBS = EnumSet.complementOf(
                    EnumSet.of(Verb.STAND, Verb.MARK, Verb.LIST, Verb.ROLL, Verb.PAUSES))
            .toArray(Verb[]::new);

    private final ModelAndRedis both;
    private final Random random;
    private int granted;
    private int vanished;
    private int adopted;
    private int shared;
    private int renewed;

    RandomSteps(ModelAndRedis both, Random random) {
        this.both = both;
        this.random = random;
    }

    /**
     * An unreleased end must outlast the loss of its hash, and later releases. Chance hardly ever finds these steps.
     */
    void keepUnreleasedEnd(String where) {
        Resource name = LOCKS.get(0);
        BiConsumer<Verb, Integer> step =
                (verb, client) -> ask(command(verb, List.of(name), List.of(TOKENS.get(client))), where);
        both.seal();
        List<Command> first = List.of(new Command(
                Verb.ACQUIRE,
                List.of(name),
                TOKENS.subList(0, 1),
                5_000,
                both.hasFencing() ? List.of(0L) : List.of(),
                "renewer"));
        ask(extensions(first, ask(first, false, where), 0, 45_000), true, where);
        both.deleteAll(name);
        step.accept(Verb.ACQUIRE, 1);
        both.deleteMeta(name);
        step.accept(Verb.EXTEND, 1);
        both.evictLedger();
        for (int round = 0; round < 2; round++) {
            step.accept(Verb.RELEASE, 1);
            both.age(2 * CLOCK_STEP_MILLIS + 10);
            step.accept(Verb.ACQUIRE, 1);
        }
    }

    /** Applies one step to both servers and compares their answers. */
    void next(String where) {
        switch (random.nextInt(35)) {
            case 33, 34 -> doubt(where);
            case 31, 32 -> claim(where);
            case 29, 30 -> useNewName(where);
            case 28 -> changeSeal();
            case 0, 1, 2, 3, 4, 5, 6, 7 -> fault();
            case 8, 9 -> handOver(where);
            case 10, 11 -> renew(where);
            case 12, 13, 14, 15 -> batch(where);
            default -> ask(command(verb()), where);
        }
    }

    /**
     * Other steps soon leave an unreleased grant on each name. Here three clients take a name without one, and it loses
     * keys in between.
     */
    private void useNewName(String where) {
        Resource name = LOCKS.get(random.nextInt(LOCKS.size()));
        both.deleteAll(name);
        both.evictLedger();
        if (random.nextBoolean()) {
            both.seal();
        }
        for (Token token : TOKENS) {
            for (Verb verb : List.of(Verb.ACQUIRE, Verb.EXTEND, Verb.RELEASE)) {
                if (verb == Verb.ACQUIRE || random.nextInt(3) < (verb == Verb.EXTEND ? 1 : 2)) {
                    ask(command(verb, List.of(name), List.of(token)), where);
                }
                switch (random.nextInt(10)) {
                    case 0 -> both.delete(name);
                    case 1, 2 -> both.deleteMeta(name);
                    case 3 -> both.age(2 * CLOCK_STEP_MILLIS + 10);
                    default -> {}
                }
            }
        }
    }

    /** One client loses its key, and claims the name before or after another has taken it. All then try their luck. */
    private void claim(String where) {
        List<Resource> name = List.of(resource());
        List<Token> lost = List.of(TOKENS.get(0), CLAIMS.get(0));
        both.deleteAll(name.get(0));
        if (random.nextBoolean()) {
            ask(command(Verb.ACQUIRE, name, TOKENS.subList(1, 2)), where);
        }
        ask(command(Verb.CLAIM, name, lost), where);
        for (int steps = 0; steps < 6; steps++) {
            switch (random.nextInt(8)) {
                case 0 -> ask(command(Verb.MINT, name, TOKENS.subList(1, 2)), where);
                case 1 -> ask(command(Verb.UNDO, name, TOKENS.subList(0, 2)), where);
                case 2 -> ask(command(Verb.FORCE, name, List.of()), where);
                case 3 -> ask(command(Verb.CLAIM, name, lost), where);
                case 4 -> ask(command(Verb.RELEASE, name, lost), where);
                case 5 -> fault();
                default -> ask(command(Verb.ACQUIRE, name, tokens(Verb.ACQUIRE)), where);
            }
        }
    }

    /** The key of one client expires. It tries to take it back, while another attempts, mints or gives up. */
    private void doubt(String where) {
        List<Resource> name = List.of(resource());
        List<Token> holder = TOKENS.subList(0, 1);
        both.deleteAll(name.get(0));
        List<Long> fences = ask(command(Verb.ACQUIRE, name, holder), where).fences();
        long fence = fences.isEmpty() ? 0 : fences.get(0);
        for (int steps = 0; steps < 8; steps++) {
            switch (random.nextInt(10)) {
                case 0, 1 -> ask(command(Verb.ACQUIRE, name, TOKENS.subList(1, 2)), where);
                case 2 -> ask(command(Verb.MINT, name, TOKENS.subList(1, 2)), where);
                case 3 -> ask(command(Verb.RELEASE, name, tokens(Verb.RELEASE)), where);
                case 4 -> ask(command(Verb.FORCE, name, List.of()), where);
                case 5 -> both.delete(name.get(0));
                case 6 -> fence -= fence == 0 ? 0 : 1024 * fault();
                default -> {
                    Verb verb = random.nextBoolean() ? Verb.RESUME : Verb.RECLAIM;
                    ask(
                            new Command(
                                    verb,
                                    name,
                                    holder,
                                    ttl(),
                                    both.hasFencing() ? List.of(fence) : List.of(),
                                    "doubter"),
                            where);
                }
            }
        }
    }

    private void changeSeal() {
        switch (random.nextInt(6)) {
            case 0 -> both.evictLedger();
            case 1 -> both.evictFingerprint();
            case 2, 3 -> both.age(2 * CLOCK_STEP_MILLIS + 10); // long enough to expire hashes and to sweep entries
            default -> both.seal();
        }
    }

    /** The commands that shared their script call with the one before. */
    int shared() {
        return shared;
    }

    int renewed() {
        return renewed;
    }

    int granted() {
        return granted;
    }

    int vanished() {
        return vanished;
    }

    int adopted() {
        return adopted;
    }

    /** One client acquires and hands over. Two try to adopt, and the first tries to continue. */
    private void handOver(String where) {
        List<Resource> lease = resources();
        ask(command(Verb.ACQUIRE, lease, TOKENS.subList(0, 1)), where);
        ask(command(Verb.EXTEND, lease, TOKENS.subList(0, 1)), where);
        Answer first = ask(command(Verb.ADOPT, lease, List.of(TOKENS.get(1), TOKENS.get(0))), where);
        ask(command(Verb.ADOPT, lease, List.of(TOKENS.get(2), TOKENS.get(0))), where);
        ask(command(Verb.EXTEND, lease, TOKENS.subList(0, 1)), where);
        ask(command(Verb.MINT, lease, TOKENS.subList(1, 2)), where);
        adopted += first.outcome() == Outcome.GRANTED ? 1 : 0;
    }

    /** Returns by how much the fault has advanced the clocks. */
    private long fault() {
        long agedMillis = 0;
        switch (random.nextInt(8)) {
            // The 10 ms keep a key that was cut to the longest ttl from expiring in the very millisecond of a command.
            case 0, 1, 2 -> agedMillis = 10_000L * (1 + random.nextInt(3)) + 10;
            case 3, 4 -> both.delete(resource());
            case 5 -> both.deleteAll(resource());
            case 6 -> both.takeBy("somebody else", resource(), ttl());
            default -> agedMillis = -CLOCK_STEP_MILLIS;
        }
        if (agedMillis != 0) {
            both.age(agedMillis);
        }
        return agedMillis;
    }

    /** Commands that can share a script call unless they name the same lock, with a command of any verb among them. */
    private void batch(String where) {
        Verb verb = verb();
        Command first = command(verb);
        List<Command> commands = new ArrayList<>(List.of(first));
        for (int others = 1 + random.nextInt(3); others > 0; ) {
            Command next = command(verb);
            if (next.tokens().size() == first.tokens().size()) {
                commands.add(new Command(
                        verb, next.resources(), next.tokens(), first.ttlMillis(), next.fences(), first.member()));
                others--;
            }
        }
        commands.add(random.nextInt(commands.size()), command(verb()));
        ask(commands, false, where);
    }

    /** One client takes the free locks and extends them, the second time by renewals. Faults come in between. */
    private void renew(String where) {
        long ttl = ttl();
        List<Command> commands = IntStream.range(0, LOCKS.size())
                .mapToObj(i -> new Command(
                        Verb.ACQUIRE,
                        List.of(LOCKS.get(i)),
                        List.of(TOKENS.get(i)),
                        ttl,
                        both.hasFencing() ? List.of(number()) : List.of(),
                        "renewer"))
                .toList();
        List<Command> extensions = extensions(commands, ask(commands, false, where), fault(), ttl());
        List<Command> renewals = extensions(extensions, ask(extensions, false, where), fault(), ttl());
        for (Answer answer : ask(renewals, true, where)) {
            renewed += answer.outcome() == Outcome.OK ? 1 : 0;
        }
    }

    /** Extends the leases that the answers confirm. Their counters have aged with the keys. */
    private static List<Command> extensions(List<Command> asked, List<Answer> answers, long agedMillis, long ttl) {
        return IntStream.range(0, asked.size())
                .filter(i -> !answers.get(i).fences().isEmpty()
                        && answers.get(i).fences().get(0) > 0)
                .mapToObj(i -> new Command(
                        Verb.EXTEND,
                        asked.get(i).resources(),
                        asked.get(i).tokens(),
                        ttl,
                        List.of(answers.get(i).fences().get(0) - 1024 * agedMillis),
                        "renewer"))
                .toList();
    }

    private Answer ask(Command command, String where) {
        return ask(List.of(command), false, where).get(0);
    }

    private List<Answer> ask(List<Command> commands, boolean areRenewals, String where) {
        List<Answer> answers = commands.isEmpty() ? List.of() : both.ask(commands, areRenewals, where);
        ClockSample previous = ClockSample.NONE;
        for (Answer answer : answers) {
            granted += answer.outcome() == Outcome.GRANTED ? 1 : 0;
            vanished += answer.evidence().vanished() ? 1 : 0;
            shared += previous.nodeMillis() > 0
                            && previous.equals(answer.evidence().clock())
                    ? 1
                    : 0;
            previous = answer.evidence().clock();
        }
        return answers;
    }

    private Verb verb() {
        return random.nextInt(3) == 0 ? Verb.ACQUIRE : VERBS[random.nextInt(VERBS.length)];
    }

    private Command command(Verb verb) {
        return command(verb, resources(), tokens(verb));
    }

    private Command command(Verb verb, List<Resource> resources, List<Token> tokens) {
        List<Long> numbers = resources.stream().map(each -> number()).toList();
        boolean isNumbered = both.hasFencing()
                && (verb == Verb.CLAIM || (NodeTrust.reliesOnKeptGrants(verb) && verb != Verb.VERIFY));
        return new Command(
                verb, resources, tokens, ttl(), isNumbered ? numbers : List.of(), "member-" + random.nextInt(3));
    }

    private List<Resource> resources() {
        List<Resource> resources = new ArrayList<>(List.of(resource()));
        if (random.nextInt(4) == 0) {
            Resource second = resource();
            if (!resources.contains(second)) {
                resources.add(second);
            }
        }
        resources.sort(null);
        return resources;
    }

    /**
     * An adoption gets the new token and then the old ones, a release all issued tokens, a claim those and then its
     * own, and any other command one.
     */
    private List<Token> tokens(Verb verb) {
        List<Token> all = new ArrayList<>(TOKENS);
        Collections.shuffle(all, random);
        return switch (verb) {
            case INSPECT -> List.of();
            case FORCE -> GRANTS.subList(0, random.nextInt(GRANTS.size() + 1));
            case ADOPT -> all.subList(0, 2 + random.nextInt(2));
            case CLAIM -> List.of(all.get(0), CLAIMS.get(TOKENS.indexOf(all.get(0))));
            case RELEASE, UNDO -> all.subList(0, 1 + random.nextInt(3));
            default -> all.subList(0, 1);
        };
    }

    /** A number near the clock, or near the limit at which the node caps it. */
    private long number() {
        return random.nextInt(5) == 0 ? 0 : both.proposal(random.nextInt(40_000) - 20_000L);
    }

    private long ttl() {
        return 5_000 + 10_000L * random.nextInt(5);
    }

    private Resource resource() {
        return RESOURCES.get(random.nextInt(RESOURCES.size()));
    }
}
