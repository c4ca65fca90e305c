// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.round;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Call;
import io.camelredlock.core.Command;
import io.camelredlock.core.Environment;
import io.camelredlock.core.Evidence;
import io.camelredlock.core.Incarnation;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Metrics;
import io.camelredlock.core.Node;
import io.camelredlock.core.NodeLists;
import io.camelredlock.core.NodeReport;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Scheduler;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.Token;
import io.camelredlock.core.Verb;
import io.camelredlock.core.Vote;
import io.camelredlock.core.internal.takeover.GrantTrust;
import io.camelredlock.core.internal.takeover.Incarnations;
import io.camelredlock.core.internal.takeover.NodeClocks;
import io.camelredlock.core.internal.takeover.NodeHistories;
import io.camelredlock.core.internal.takeover.Quorum;
import io.camelredlock.core.internal.takeover.TakeoverRule;
import io.camelredlock.core.internal.time.Allowance;
import io.camelredlock.core.internal.time.PassedTime;
import io.camelredlock.core.internal.time.Validity;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The nodes of one engine with its options, clocks and timers: what every round needs. Safe for use by several threads. */
public final class Cluster {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    private final List<Node> nodes;
    private final Quorum quorum;
    private final RedlockOptions options;
    private final Environment environment;
    private final Metrics metrics;
    private final TakeoverRule rule;
    private final PassedTime passedTime;
    private final NodeClocks clocks;
    private final NodeHistories histories;
    private final FencingProposals proposals;
    private final Duration grid;
    private final Mandates mandates;
    private final Set<CompletableFuture<?>> releases = ConcurrentHashMap.newKeySet();
    private final UserCallbacks delivery;

    public Cluster(NodeLists lists, RedlockOptions options, Environment environment) {
        this.nodes = lists.all();
        this.quorum = Quorum.of(lists);
        this.options = MemberId.makeUnique(options);
        this.environment = environment;
        this.delivery = new UserCallbacks(environment.callbacks());
        this.metrics = GuardedMetrics.of(environment.metrics());
        this.rule = new TakeoverRule(
                options.takeover(), quorum, Allowance.longestHold(options).toNanos());
        this.grid = options.extendPeriod().dividedBy(10);
        this.mandates = new Mandates(quorum, options, environment.ticker());
        long slackMillis = Allowance.fencingSlack(options).toMillis();
        this.passedTime = new PassedTime(environment.ticker());
        this.clocks = new NodeClocks(quorum, slackMillis, passedTime);
        this.histories = new NodeHistories(nodes, options, passedTime, clocks);
        this.proposals = new FencingProposals(clocks, passedTime, slackMillis);
        int count = lists.nodes().size();
        if (count % 2 == 0) {
            LOG.info("{} nodes tolerate no more failures than {}: an odd number is better", count, count - 1);
        }
    }

    public UserCallbacks delivery() {
        return delivery;
    }

    public Set<CompletableFuture<?>> releases() {
        return releases;
    }

    public List<Node> nodes() {
        return nodes;
    }

    public int size() {
        return nodes.size();
    }

    public Quorum quorum() {
        return quorum;
    }

    public Map<String, String> conditions() {
        return histories.conditions();
    }

    public boolean hasQuorum() {
        return quorum.isReachedBy(histories.voting());
    }

    public RedlockOptions options() {
        return options;
    }

    public Environment environment() {
        return environment;
    }

    public Metrics metrics() {
        return metrics;
    }

    public long now() {
        return environment.ticker().nanos();
    }

    public long nowNotAhead() {
        return environment.ticker().nanosNotAhead();
    }

    public PassedTime passedTime() {
        return passedTime;
    }

    public void check(Resource resource) {
        nodes.get(0).check(resource);
    }

    public void checkTtl(Duration ttl) {
        OptionRules.ttl(ttl, options.drift());
        OptionRules.atMost("ttl", ttl, "maxTtl", options.maxTtl());
        OptionRules.atMost("ttl", ttl, "previousMaxTtl", options.previousMaxTtl());
    }

    public Scheduler.Timer after(Duration delay, Runnable task) {
        return afterNanos(delay.toNanos(), task);
    }

    /** If the timers are shut down the task is dropped: what is under way then, releases above all, must go on without. */
    public Scheduler.Timer afterNanos(long delayNanos, Runnable task) {
        try {
            return environment.scheduler().schedule(task, Math.max(0, delayNanos));
        } catch (RejectedExecutionException shutDown) {
            return () -> {};
        }
    }

    /** The step to which due times of extensions are aligned, so that they share batches. */
    public Duration grid() {
        return grid;
    }

    /** At most this delay, ending on the grid. */
    public long aligned(Duration delay) {
        long now = nowNotAhead();
        long due = now + delay.toNanos();
        long early = due - Math.floorMod(due, grid.toNanos()) - now;
        return early > 0 ? early : delay.toNanos();
    }

    /** A random part of the given time, in nanoseconds. */
    public long randomNanos(long boundNanos) {
        return boundNanos <= 0 ? 0 : environment.random().nextLong(boundNanos);
    }

    public Token newToken() {
        return Tokens.next(environment.random());
    }

    /** What a lease acquired for this long may be trusted for. */
    public Validity validity(Duration ttl) {
        return new Validity(ttl, Allowance.drift(options, ttl));
    }

    /** What must be known of the nodes for a takeover. */
    public TakeoverRule rule() {
        return rule;
    }

    /** Hands a command to a node; what a node throws against its contract is a failed vote, never the end of a round. */
    Optional<Answer> submit(int node, Call call) {
        Optional<Answer> refusal = histories.refusal(node, call.command());
        if (refusal.isPresent()) {
            tell(node, NodeHistories.look(call.command()));
            return refusal;
        }
        try {
            return nodes.get(node).submit(call);
        } catch (RuntimeException | Error broken) {
            return Optional.of(Answer.failed("the node's client failed: " + broken));
        }
    }

    /** A command that wants no answer. */
    public void tell(int node, Command command) {
        submit(node, call(node, command, answer -> {}));
    }

    /** A call whose answer is looked at for what it shows of the node before it goes to the recipient. */
    Call call(int node, Command command, Consumer<Answer> recipient) {
        return new Call(command, answer -> {
            observe(node, answer.evidence());
            recipient.accept(answer);
        });
    }

    /** Takes into account what a node showed of its memory and clock. */
    public void observe(int node, Evidence evidence) {
        histories.observe(node, evidence);
    }

    /** What a grant is worth as evidence that nobody else can hold. */
    public GrantTrust judge(int node, Answer grant) {
        return histories.judge(node, grant);
    }

    /** The nodes of these whose fencing tokens count: a grant's own reply may show that its node's clock is wrong. */
    public BitSet withRightClocks(BitSet granted) {
        return clocks.right(granted);
    }

    /** The memory that gave the answer, as far as it matters here: classic Redlock does not tell one from another. */
    public Incarnation memoryShown(Answer answer) {
        return options.takeover() == Takeover.CLASSIC
                ? Incarnation.UNKNOWN
                : answer.evidence().incarnation();
    }

    /** What is known of each node now. */
    public List<NodeReport> report() {
        return histories.report();
    }

    /** A node that keeps a grant but does not show which memory it is in has no vote: its forgetting would go unseen. */
    Vote vote(int node, Verb verb, Answer answer) {
        Vote vote = Votes.vote(nodes.get(node).name(), answer);
        boolean watched = options.takeover() == Takeover.CLASSIC
                || Incarnations.isKnown(answer.evidence().incarnation());
        boolean isGrant = reliesOnKeptGrants(verb) && vote.kind() == Vote.Kind.GRANTED;
        return isGrant ? watched ? mandates.checked(vote) : unwatched(vote) : vote;
    }

    private Vote unwatched(Vote vote) {
        String why = vote.answer().evidence().neverClean();
        return Votes.vote(
                vote.node(),
                Answer.failed("agreed, but whether it keeps its memory cannot be told"
                        + (why.isEmpty() ? "" : ": " + why) + " (option takeover)"));
    }

    Vote unanswered(int node, Duration timeout) {
        return Votes.unanswered(nodes.get(node).name(), timeout.toMillis());
    }

    /** A proposal for each of so many resources; none without fencing. */
    public List<Long> proposals(int resources) {
        return options.fencing() ? proposals.next(resources) : List.of();
    }

    public void sawFences(List<Long> fences) {
        proposals.saw(fences);
    }

    /** Whether it relies on grants that are kept, so that the data of the node matters. */
    public static boolean reliesOnKeptGrants(Verb verb) {
        return switch (verb) {
            case ACQUIRE, EXTEND, HEAL, MINT, ADOPT, VERIFY -> true;
            case RELEASE, UNDO, INSPECT, FORCE, STAND -> false;
        };
    }

    /** Refuses a request of which no attempt could make a lease, before anything is sent. */
    public void check(LeaseRequest request) {
        checkTtl(request.ttl());
        request.resources().forEach(this::check);
    }

    /** A command of this member. */
    public Command command(Verb verb, List<Resource> resources, List<Token> tokens, long millis, List<Long> fences) {
        return new Command(verb, resources, tokens, millis, fences, options.memberId());
    }

    public Mandates mandates() {
        return mandates;
    }
}
