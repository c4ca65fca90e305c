// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import static io.camelredlock.jedis.upgrade.VersionedMember.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Takeover;
import io.camelredlock.testkit.RedisBackend;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Members of 0.1.0 and of today share the nodes, as in a rolling update. All log in as the ACL user of the manual of 0.1.0. */
class SideBySideIT {

    private static final String ALL_VOTE = "[ok, ok, ok]";

    private final RedisNodes nodes =
            RedisNodes.builder().nodes(3).backend(RedisBackend.EMBEDDED).start();
    private final OwnershipLog log = new OwnershipLog();
    private final List<VersionedMember> members = new ArrayList<>();

    @BeforeEach
    void createUsers() {
        nodes.forEach(EarlierRelease::createUser);
    }

    @AfterEach
    void stopAll() {
        members.forEach(VersionedMember::close);
        nodes.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"CLASSIC", "GUARDED"})
    void takeTurnsAndAdoptEachOthersLeases(Takeover takeover) {
        VersionedMember released = released(takeover);
        VersionedMember current = current(takeover);

        patiently().until(() -> {
            members.forEach(member -> member.send("cycle 20"));
            members.forEach(member -> assertThat(member.answer()).isEqualTo("20"));
            return log.changesOfOwner(PortableMember.LOCK) > 20;
        });
        assertThat(released.ask("acquire")).isEqualTo("true");
        for (int turn = 0; turn < 6; turn++) {
            passLock(released, current);
            passLock(current, released);
        }

        assertOneOwnerAtATime();
    }

    @Test
    void handOverLeadershipWhileNodesRestartEmpty() {
        VersionedMember released = released(Takeover.GUARDED);
        VersionedMember current = current(Takeover.GUARDED);
        lead(released);
        passLeadership(released, current);
        passLeadership(current, released);

        restartEmpty(nodes.get(0));
        passLeadership(released, current);
        restartEmpty(nodes.get(1));
        passLeadership(current, released);

        assertThat(log.changesOfOwner(PortableMember.LEADERSHIP)).isEqualTo(4);
        assertOneOwnerAtATime();
    }

    @Test
    void waitForEachOtherWhenAMajorityLosesTheLock() {
        VersionedMember released = released(Takeover.GUARDED);
        VersionedMember current = current(Takeover.GUARDED);
        assertThat(released.ask("acquire")).isEqualTo("true");

        acquireAfterDataLoss(current);
        acquireAfterDataLoss(released);

        assertThat(log.changesOfOwner(PortableMember.LOCK)).isEqualTo(2);
        assertOneOwnerAtATime();
    }

    /** The control: the same fault gives two owners without the guard, and the log shows them. */
    @Test
    void classicTakeoverOverlapsWhenAMajorityLosesTheLock() {
        VersionedMember released = released(Takeover.CLASSIC);
        VersionedMember current = current(Takeover.CLASSIC);

        patiently().until(() -> {
            assertThat(released.ask("acquire")).isEqualTo("true");
            acquireAfterDataLoss(current);
            return !log.violations().isEmpty();
        });
    }

    @Test
    void theReleaseTakesOverAfterARollBack() {
        VersionedMember current = current(Takeover.GUARDED);
        lead(current);
        restartEmpty(nodes.get(0));
        assertThat(current.ask("acquire")).isEqualTo("true");
        current.close();

        VersionedMember released = released(Takeover.GUARDED);
        lead(released);
        assertThat(released.ask("cycle 5")).isEqualTo("5");

        assertThat(log.changesOfOwner(PortableMember.LOCK)).isOne();
        assertOneOwnerAtATime();
    }

    private VersionedMember released(Takeover takeover) {
        VersionedMember member = connected(VersionedMember.released(log, settings(takeover)));
        assertThat(member.ask("origin")).contains("release-0.1.0");
        return member;
    }

    private VersionedMember current(Takeover takeover) {
        return connected(VersionedMember.current(log, settings(takeover)));
    }

    private String settings(Takeover takeover) {
        return "nodes=" + nodes.addresses() + " takeover=" + takeover + " " + EarlierRelease.LOGIN;
    }

    private VersionedMember connected(VersionedMember member) {
        members.add(member);
        member.await("conditions", ALL_VOTE);
        return member;
    }

    private void restartEmpty(RedisNode node) {
        node.kill();
        node.restartEmpty();
        assertThat(node.keys()).isEmpty();
        EarlierRelease.createUser(node);
        patiently().until(() -> !node.keys().isEmpty());
        members.forEach(member -> member.await("conditions", ALL_VOTE));
    }

    private void acquireAfterDataLoss(VersionedMember next) {
        nodes.get(0).flush();
        nodes.get(1).flush();
        assertThat(next.ask("acquire")).isEqualTo("true");
    }

    private static void passLock(VersionedMember from, VersionedMember to) {
        assertThat(to.ask("try")).isEqualTo("false");
        assertThat(to.ask("adopt " + from.ask("handover"))).isEqualTo("true");
    }

    private static void lead(VersionedMember member) {
        member.ask("compete");
        member.await("leads", "true");
    }

    private static void passLeadership(VersionedMember from, VersionedMember to) {
        from.await("leads", "true");
        to.ask("compete");
        to.await("leader", from.ask("id"));
        from.ask("resign");
        to.await("leads", "true");
    }

    private void assertOneOwnerAtATime() {
        members.forEach(VersionedMember::close);
        assertThat(log.violations()).isEmpty();
    }
}
