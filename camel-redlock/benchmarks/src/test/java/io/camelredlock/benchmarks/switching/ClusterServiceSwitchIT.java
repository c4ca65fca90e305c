// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.switching;

import io.camelredlock.benchmarks.routes.KubernetesPods;
import io.camelredlock.benchmarks.routes.RouteMember.Service;
import io.camelredlock.benchmarks.routes.ZooKeeperNode;
import io.camelredlock.benchmarks.switching.InboxMember.Style;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Follows src-docs/guides/switching.md on real JVMs: no two members poll at once, and no file is lost. */
@Tag("slow")
@Tag("scenario")
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class ClusterServiceSwitchIT {

    @TempDir
    private Path inbox;

    @ParameterizedTest
    @EnumSource
    void fromTheFileLock(SwitchPlan plan, @TempDir Path locks) {
        play(plan, Service.FILE_LOCK_EVERY_SECOND, locks.toString(), Style.MASTER, 1);
    }

    @ParameterizedTest
    @EnumSource
    void fromARoutePolicy(SwitchPlan plan, @TempDir Path locks) {
        play(plan, Service.FILE_LOCK_EVERY_SECOND, locks.toString(), Style.POLICY, 1);
    }

    @ParameterizedTest
    @EnumSource
    void fromZooKeeperToThreeNodes(SwitchPlan plan, @TempDir Path data) throws Exception {
        try (ZooKeeperNode zooKeeper = new ZooKeeperNode(data)) {
            play(plan, Service.ZOOKEEPER_10_S_SESSION, zooKeeper.address(), Style.MASTER, 3);
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("kubernetes")
    @EnabledIfEnvironmentVariable(
            named = KubernetesPods.URL,
            matches = ".+",
            disabledReason = "only '.ci/run soak kubernetes' has an API server")
    void fromKubernetes(SwitchPlan plan) {
        play(plan, Service.KUBERNETES, inbox.getFileName().toString(), Style.MASTER, 1);
    }

    private void play(SwitchPlan plan, Service oldService, String address, Style style, int redisNodes) {
        try (RollingGroup group = new RollingGroup(oldService, address, style, redisNodes, inbox)) {
            plan.play(group);
        }
    }
}
