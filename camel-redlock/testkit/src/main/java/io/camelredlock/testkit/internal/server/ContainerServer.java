// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.server;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.testcontainers.DockerClientFactory;

/** A redis-server in a container. Not thread-safe. */
public final class ContainerServer implements Server {

    private static final int TRIES = 5;

    private final String image;
    private final ServerSettings settings;
    private int port = Ports.free();
    private RedisContainer container;

    private ContainerServer(String image, ServerSettings settings) {
        this.image = image;
        this.settings = settings;
        this.container = launch();
    }

    public static List<ContainerServer> startAll(List<ServerSettings> settings) {
        if (!DockerClientFactory.instance().isDockerAvailable()) {
            throw Unavailable.because("no container engine answers; start one or set DOCKER_HOST");
        }
        String image = RedisContainer.image();
        return Server.startAll(settings, one -> new ContainerServer(image, one), ContainerServer::awaitFirstStart);
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public long pid() {
        Long pid = container.state().getPidLong();
        if (pid == null || pid == 0) {
            throw new IllegalStateException("the container of node " + host() + ":" + port + " does not run");
        }
        return pid;
    }

    @Override
    public boolean isRunning() {
        return Boolean.TRUE.equals(container.state().getRunning());
    }

    @Override
    public void freeze() {
        container.pause();
    }

    @Override
    public void thaw() {
        container.unpause();
    }

    @Override
    public void kill() {
        if (isRunning()) {
            container.kill();
            await("exits", () -> !isRunning());
        }
    }

    @Override
    public void restart() {
        int starts = container.starts();
        container.startAgain();
        awaitStart(starts);
        failUnlessRunning();
    }

    @Override
    public void restartEmpty() {
        container.stop(); // also removes its files
        container = launch();
        awaitStart(0);
        failUnlessRunning();
    }

    @Override
    public String log() {
        return container.getLogs();
    }

    @Override
    public void close() {
        container.stop();
    }

    /** Somebody may have taken the port since it was found free; then another one is tried. */
    private void awaitFirstStart() {
        awaitStart(0);
        for (int i = 1; i < TRIES && !isRunning() && log().contains("Failed listening on port"); i++) {
            container.stop();
            port = Ports.free();
            container = launch();
            awaitStart(0);
        }
        failUnlessRunning();
    }

    private RedisContainer launch() {
        RedisContainer launched = new RedisContainer(image, host(), port, settings);
        launched.start();
        return launched;
    }

    private void awaitStart(int startsBefore) {
        await("starts", () -> container.starts() > startsBefore || !isRunning());
    }

    private void failUnlessRunning() {
        if (!isRunning()) {
            throw new IllegalStateException(
                    "redis-server on port " + port + " did not start in a container. Its log: " + log().trim());
        }
    }

    private void await(String what, Callable<Boolean> condition) {
        Awaitility.await("the container on port " + port + " " + what)
                .atMost(30, TimeUnit.SECONDS)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollInterval(5, TimeUnit.MILLISECONDS)
                .until(condition);
    }
}
