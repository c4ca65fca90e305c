// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.switching;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.benchmarks.routes.Platform;
import io.camelredlock.benchmarks.routes.RouteMember.Service;
import io.camelredlock.benchmarks.switching.InboxMember.Style;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * JVMs of {@link InboxMember} on one folder, which a test replaces one by one. New files arrive whenever the test
 * waits.
 */
final class RollingGroup implements AutoCloseable {

    private static final Duration FILE_PERIOD = Duration.ofMillis(200);

    /** These take 6 s to arrive. A new member that wrongly leads needs about 2 s for its first poll. */
    private static final int FILES_BESIDE_NEW_MEMBER = 30;

    /** A leader polls twice a second. */
    private static final Duration STANDSTILL = Duration.ofSeconds(5);

    private final PollHistory history = new PollHistory();
    private final Map<String, JvmProcess> members = new HashMap<>();
    private final List<String> files = new ArrayList<>();
    private final RedisNodes redis;
    private final Platform platform;
    private final Path inbox;
    private final String[] settings;
    private int starts;

    RollingGroup(Service oldService, String address, Style style, int redisNodes, Path inbox) {
        this.platform = Platform.of(oldService, address);
        this.redis = RedisNodes.start(redisNodes);
        this.inbox = inbox;
        this.settings = new String[] {
            "-Dservice=" + oldService,
            "-Daddress=" + address,
            "-Dstyle=" + style,
            "-Dredis=" + redis.addresses(),
            "-Dfolder=" + inbox
        };
    }

    PollHistory history() {
        return history;
    }

    /** Starts a member, lets it run beside the others for a while, and returns its name. */
    String start(Release release) {
        String name = release + "-" + ++starts;
        AtomicBoolean ready = new AtomicBoolean();
        JvmProcess jvm = JvmProcess.of(InboxMember.class)
                .jvmOptions(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                        "-Drelease=" + release)
                .jvmOptions(settings)
                .onErrorLine(line -> System.err.println(name + " " + line))
                .onLine(line -> {
                    if (line.equals(InboxMember.READY)) {
                        ready.set(true);
                    } else {
                        history.add(name, line);
                    }
                })
                .start();
        members.put(name, jvm);
        feedUntil(name + " has started", () -> ready.get() || !jvm.isAlive());
        assertThat(ready).as("%s has started", name).isTrue();
        platform.started(jvm.pid());
        awaitImports(members.size() == 1 ? 1 : FILES_BESIDE_NEW_MEMBER);
        return name;
    }

    void stop(String member) {
        JvmProcess jvm = members.get(member);
        jvm.terminate();
        feedUntil(member + " has stopped", () -> !jvm.isAlive());
        remove(member);
    }

    /** Kills the leader in the middle of a file. */
    void killLeader() {
        String leader = history.lastPoller();
        members.get(leader).send("hang");
        feedUntil(leader + " has begun a file", () -> history.hangs(leader));
        remove(leader);
    }

    private void remove(String member) {
        JvmProcess jvm = members.remove(member);
        jvm.close();
        platform.ended(jvm.pid());
        awaitImports(1);
    }

    /** Keeps all of Redis down until the route stands still, and waits until it works again. */
    void interruptRedis() {
        redis.forEach(RedisNode::kill);
        feedUntil("nobody polls without Redis", () -> history.silence().compareTo(STANDSTILL) > 0);
        redis.forEach(RedisNode::restartEmpty);
        awaitImports(1);
    }

    /** Waits for all files so far and this many more, so it fails if any file is lost. */
    private void awaitImports(int more) {
        int count = files.size() + more;
        feedUntil(
                members.keySet() + " have imported all of the first " + count + " files",
                () -> files.size() >= count && history.importedFiles().containsAll(files.subList(0, count)));
    }

    void feedUntil(String event, Callable<Boolean> condition) {
        await(event)
                .dontCatchUncaughtExceptions()
                .pollInSameThread()
                .pollInterval(FILE_PERIOD)
                .atMost(PATIENCE.multipliedBy(2))
                .until(() -> {
                    String file = "order-" + files.size();
                    Files.createFile(inbox.resolve(file));
                    files.add(file);
                    return condition.call();
                });
    }

    @Override
    public void close() {
        members.values().forEach(JvmProcess::close);
        platform.close();
        redis.close();
    }
}
