// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.operate;

import io.camelredlock.component.internal.admin.monitor.OperatorActionLog;
import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.cluster.leader.ClusterViews;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.engine.CoalescingTask;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.services.Membership;
import io.camelredlock.core.spi.Waiting;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries an operator's action to a named member, and its answer back, so that the operator need not reach that member.
 * Both are entries of a group that all members watch: {@code ask ID MEMBER ACTION NAMESPACE CALLER} and {@code answer
 * ID OUTCOME TEXT}. Later releases may append words.
 *
 * <p>The caller removes its request when it has the answer, or after one ttl. The named member lists its answer for as
 * long as it sees the request. A request can vanish and return when Redis loses data, so the member remembers its
 * answers and never acts twice. Thread-safe.
 */
final class ActionRelay {

    private record Answer(String outcome, String text) {}

    private static final String GROUP = "relay";
    private static final String ASK = "ask";
    private static final String ANSWER = "answer";
    private static final String DONE = "done";
    private static final String INVALID = "invalid";
    private static final String REFUSED = "refused";
    private static final Answer NO_ANSWER = new Answer("none", "");
    private static final int REMEMBERED_ANSWERS = 1_000;

    private static final Map<String, Function<NamespaceActions, String>> ACTIONS = Map.of(
            "resign", NamespaceActions::resign,
            "abandon", NamespaceActions::abandon,
            "disable", NamespaceActions::disable,
            "enable", NamespaceActions::enable);

    private final CamelEngine engine;
    private final ClusterViews views;
    private final Membership entries;
    private final CoalescingTask reads = new CoalescingTask("answer a relayed action", this::read);
    private final Map<String, CompletableFuture<Answer>> awaited = new ConcurrentHashMap<>();

    // Only the reads use these maps. Their keys are the ids of requests.
    private final Map<String, Answer> given = new LinkedHashMap<>();
    private final Map<String, Membership> listed = new HashMap<>();

    ActionRelay(CamelEngine engine, ClusterViews views) {
        this.engine = engine;
        this.views = views;
        this.entries = engine.redlock().membership().group(GROUP);
    }

    void start() {
        entries.watch(() -> reads.signal(engine::probe));
    }

    /** Returns the member's answer, or throws its refusal. */
    String ask(String member, String action, String namespace, OperatorActionLog log) {
        actionOf(action);
        NamespaceActions.checkName(namespace);
        requireListed(member);
        String who = SafeText.line(member);
        log.asked("relay " + action + " " + SafeText.quoted(namespace) + " to " + who);
        return log.attempt(() -> {
            Answer answer = exchange(member, action, namespace, log.caller() + ", through " + engine.memberId());
            String text = "Member " + who + " answers: " + SafeText.line(answer.text());
            return switch (answer.outcome()) {
                case DONE -> text;
                case INVALID -> throw new IllegalArgumentException(text);
                case REFUSED -> throw new IllegalStateException(text);
                default ->
                    throw new QuorumUnreachableException(
                            "Member " + who
                                    + " has not answered in time. It needs Redis and clusterActions=true."
                                    + " It may have acted all the same, so check who leads before you repeat the request.",
                            List.of());
            };
        });
    }

    private static Function<NamespaceActions, String> actionOf(@Nullable String action) {
        return Optional.ofNullable(action)
                .map(ACTIONS::get)
                .orElseThrow(() ->
                        new IllegalArgumentException("Set action to one of " + new TreeSet<>(ACTIONS.keySet()) + "."));
    }

    private void requireListed(@Nullable String member) {
        Set<String> members = Waiting.on(engine.redlock().membership().read());
        if (member == null || !members.contains(member)) {
            throw new IllegalArgumentException("Set member to one of " + SafeText.line(members) + ".");
        }
    }

    private Answer exchange(String member, String action, String namespace, String caller) {
        String id = UUID.randomUUID().toString();
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        awaited.put(id, answer);
        Membership request = list(ASK, id, member, action, namespace, caller);
        try {
            return Waiting.interruptiblyAtMost(engine.redlock().options().ttl(), answer)
                    ? answer.resultNow()
                    : NO_ANSWER;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return NO_ANSWER;

        } finally {
            awaited.keySet().remove(id);
            request.leave();
        }
    }

    private void read() {
        Set<String> withdrawn = new HashSet<>(listed.keySet());
        for (String entry : entries.members()) {
            List<String> words = EntryWords.split(entry);
            if (words.size() >= 4 && words.get(0).equals(ANSWER)) {
                Optional.ofNullable(awaited.get(words.get(1)))
                        .ifPresent(caller -> caller.complete(new Answer(words.get(2), words.get(3))));
            } else if (words.size() >= 6
                    && words.get(0).equals(ASK)
                    && words.get(2).equals(engine.memberId())) {
                String id = words.get(1);
                Answer answer = given.computeIfAbsent(id, _ -> act(words.get(3), words.get(4), words.get(5)));
                listed.computeIfAbsent(id, _ -> list(ANSWER, id, answer.outcome(), answer.text()));
                withdrawn.remove(id);
            }
        }
        withdrawn.forEach(id -> Objects.requireNonNull(listed.remove(id)).leave());
        given.keySet().removeIf(oldest -> given.size() > REMEMBERED_ANSWERS && !listed.containsKey(oldest));
    }

    private Answer act(String action, String namespace, String caller) {
        try {
            return new Answer(
                    DONE,
                    actionOf(action)
                            .apply(NamespaceActions.of(Optional.of(views), namespace, new OperatorActionLog(caller))));
        } catch (IllegalArgumentException invalid) {
            return new Answer(INVALID, String.valueOf(invalid.getMessage()));
        } catch (IllegalStateException refused) {
            return new Answer(REFUSED, String.valueOf(refused.getMessage()));
        }
    }

    /**
     * Adds an entry to the group. Each entry gets a {@link Membership} of its own, because that has only one, and
     * several requests may be under way.
     */
    private Membership list(String... words) {
        Membership entry = engine.redlock().membership().group(GROUP);
        entry.joinAs(EntryWords.join(Stream.of(words)));
        return entry;
    }
}
