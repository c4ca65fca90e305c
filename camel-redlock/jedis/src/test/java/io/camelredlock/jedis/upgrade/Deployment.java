// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import static io.camelredlock.jedis.upgrade.VersionedMember.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.harness.EarlierRelease;
import io.camelredlock.jedis.internal.topology.Scenarios;
import io.camelredlock.testkit.RedisBackend;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Servers that members of the previous release share with today's. All members log in as the
 * {@link ReleasedAclUser}.
 */
final class Deployment implements AutoCloseable {

    private final RedisNodes nodes;
    private final OwnershipLog log = new OwnershipLog();
    private final List<VersionedMember> members = new ArrayList<>();

    private Deployment(RedisNodes nodes) {
        this.nodes = nodes;
    }

    /** Runs the steps on new servers. The scenario fails if two members owned at once, or if a fencing token fell. */
    static Scenarios.Scenario safe(RedisNodes.Builder servers, Consumer<Deployment> steps) {
        return of(servers, deployment -> {
            try {
                steps.accept(deployment);
            } finally { // two owners matter more than the wait that has failed
                deployment.members.forEach(VersionedMember::close);
                assertThat(deployment.log.violations()).isEmpty();
            }
        });
    }

    static Scenarios.Scenario of(RedisNodes.Builder servers, Consumer<Deployment> steps) {
        return () -> {
            try (Deployment deployment =
                    new Deployment(servers.backend(RedisBackend.EMBEDDED).start())) {
                ReleasedAclUser.createOnAll(deployment.nodes);
                steps.accept(deployment);
            }
        };
    }

    RedisNodes nodes() {
        return nodes;
    }

    OwnershipLog log() {
        return log;
    }

    /**
     * Starts a member of the previous release, with these settings of a {@link PortableMember}, and waits until all
     * nodes vote.
     */
    VersionedMember released(String... settings) {
        return released(PortableMember.class, settings);
    }

    VersionedMember released(Class<?> main, String... settings) {
        VersionedMember member = connected(VersionedMember.released(main, log, with(settings)));
        assertThat(member.ask("origin")).contains("release-" + EarlierRelease.PREVIOUS);
        return member;
    }

    /** The same with today's classes. */
    VersionedMember current(String... settings) {
        return current(PortableMember.class, settings);
    }

    VersionedMember current(Class<?> main, String... settings) {
        return connected(VersionedMember.current(main, log, with(settings)));
    }

    /** Lets both members compete for the lock until it has changed hands this often. */
    void takeTurns(VersionedMember one, VersionedMember other, int changes) {
        long before = log.changesOfOwner(PortableMember.LOCK);
        eventually().until(() -> {
            one.send("cycle " + changes);
            other.send("cycle " + changes);
            assertThat(List.of(one.answer(), other.answer())).containsOnly(String.valueOf(changes));
            return log.changesOfOwner(PortableMember.LOCK) > before + changes;
        });
    }

    /** Returns once a member has connected to the node again. */
    void restartEmpty(RedisNode node) {
        node.kill();
        node.restartEmpty();
        assertThat(node.keys()).isEmpty();
        ReleasedAclUser.create(node);
        eventually().until(() -> !node.keys().isEmpty());
    }

    @Override
    public void close() {
        members.forEach(VersionedMember::close);
        nodes.close();
    }

    private String with(String... settings) {
        String own = String.join(" ", settings);
        return (ReleasedAclUser.LOGIN + (own.contains("nodes=") ? "" : " nodes=" + nodes.addresses()) + " " + own)
                .strip();
    }

    private VersionedMember connected(VersionedMember member) {
        members.add(member);
        member.awaitAllVotes();
        return member;
    }
}
