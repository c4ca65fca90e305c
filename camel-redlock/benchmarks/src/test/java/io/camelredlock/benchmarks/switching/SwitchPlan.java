// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.switching;

import static io.camelredlock.benchmarks.switching.Release.NESTED;
import static io.camelredlock.benchmarks.switching.Release.NEW;
import static io.camelredlock.benchmarks.switching.Release.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** The deployments that each old service goes through. After every step, the group also checks that no file is lost. */
enum SwitchPlan {
    /** The manual's two deployments with a crash in each, and an outage of Redis between them. */
    WITH_FAULTS {
        @Override
        void play(RollingGroup group) {
            group.start(OLD);
            deployWithCrash(group, OLD, NESTED);
            String follower = group.start(NESTED);
            group.interruptRedis();
            group.stop(follower);
            deployWithCrash(group, NESTED, NEW);
            assertThat(group.history().overlaps()).isEmpty();
        }
    },

    /** The same deployments and their roll-back, each with an orderly stop of the leader. */
    THERE_AND_BACK {
        @Override
        void play(RollingGroup group) {
            String leader = group.start(OLD);
            for (Release release : List.of(NESTED, NEW, NESTED, OLD)) {
                String next = group.start(release);
                group.stop(leader);
                leader = next;
            }
            assertThat(group.history().overlaps()).isEmpty();
        }
    },

    /** The control: without the nested release, the history must show two leaders. */
    PLAIN_SWITCH_OVERLAPS {
        @Override
        void play(RollingGroup group) {
            group.start(OLD);
            group.start(NEW);
            group.feedUntil(
                    "two members poll at once",
                    () -> !group.history().overlaps().isEmpty());
        }
    };

    abstract void play(RollingGroup group);

    /** The crashed member returns with its release, so each of the two releases follows a leader of the other. */
    private static void deployWithCrash(RollingGroup group, Release from, Release to) {
        group.start(to);
        group.killLeader();
        group.stop(group.start(from));
    }
}
