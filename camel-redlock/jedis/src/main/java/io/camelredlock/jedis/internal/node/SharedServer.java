// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.internal.connection.ServerIdentities;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Lets the only node of {@code nodes} and the only node of {@code previousNodes} use the same keys of one server, as
 * they do while members change from its address to its Sentinels. The server then executes every command twice. Only a
 * release and an adoption would fail the second time.
 *
 * <p>Longer lists must not share a server: there a lease outlives the loss of a node, and healing that node would
 * remove the key on which the other one relies.
 */
public final class SharedServer {

    /** Bounds the releases that the engine sent to only one of the nodes. */
    private static final int MOST_UNPAIRED = 1_024;

    private final Map<Command, List<CompletableFuture<Answer>>> unpaired = new LinkedHashMap<>();
    private final ServerIdentities identities;

    public SharedServer(ServerIdentities identities) {
        this.identities = identities;
    }

    /** Passes the call to one of the two nodes, in a form that tolerates the other. */
    Optional<Answer> submit(Call call, CallQueue node) {
        Verb verb = call.command().verb();
        if ((verb != Verb.RELEASE && verb != Verb.ADOPT) || !identities.mayBeShared()) {
            return node.offer(call);
        }
        if (!call.begin()) {
            return Optional.empty();
        }
        return verb == Verb.RELEASE
                ? release(call, node)
                : node.offer(new Call(repeatable(call.command()), call::answer));
    }

    /** Rewrites an adoption so that it also accepts a key which the other node has already moved to the new token. */
    private static Command repeatable(Command adopt) {
        List<Token> tokens = new ArrayList<>(adopt.tokens());
        tokens.add(tokens.getFirst());
        return new Command(Verb.ADOPT, adopt.resources(), tokens, adopt.ttlMillis(), adopt.fences(), adopt.member());
    }

    /**
     * Sends a release. If this node finds the key gone, it passes on the answer of the other node, which may have
     * removed the key.
     */
    @SuppressWarnings({"FutureReturnValueIgnored", "ReferenceEquality"}) // These futures never fail.
    private Optional<Answer> release(Call call, CallQueue node) {
        CompletableFuture<Answer> own = new CompletableFuture<>();
        List<CompletableFuture<Answer>> pair = join(call.command(), own);
        Optional<Answer> refusal = node.offer(new Call(call.command(), answer -> {
            own.complete(answer);
            CompletableFuture<Answer> other =
                    pair.stream().filter(each -> each != own).findFirst().orElse(own);
            (answer.outcome() == Outcome.LOST ? other : own).thenAccept(call::answer);
        }));
        refusal.ifPresent(own::complete);
        return refusal;
    }

    private synchronized List<CompletableFuture<Answer>> join(Command release, CompletableFuture<Answer> answer) {
        List<CompletableFuture<Answer>> pair = unpaired.computeIfAbsent(release, _ -> new CopyOnWriteArrayList<>());
        pair.add(answer);
        if (pair.size() > 1) {
            unpaired.remove(release);
        } else if (unpaired.size() > MOST_UNPAIRED) {
            unpaired.remove(unpaired.keySet().iterator().next());
        }
        return pair;
    }
}
