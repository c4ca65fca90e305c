// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import io.camelredlock.core.Environment;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.BusyLock;
import io.camelredlock.core.model.ModelNode;
import java.io.File;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Runs the engine of a release in this JVM, so that it can share model servers and virtual time with today's. The
 * engine's own classes come from the release. The types through which it talks to nodes and callers are today's.
 */
final class EarlierEngine extends URLClassLoader implements BusyLock.Engine {

    private static final Pattern OF_THE_RELEASE = Pattern.compile(
            "io\\.camelredlock\\.core\\.(internal\\..*|(Redlock|RedlockOptions(Builder)?|Admin|LeaderElection|Marks|Membership|Shutdown)(\\$.*)?)");

    EarlierEngine(EarlierRelease release) throws MalformedURLException {
        super(new URL[0], EarlierEngine.class.getClassLoader());
        for (String entry : release.classPath().split(File.pathSeparator, -1)) {
            addURL(Path.of(entry).toUri().toURL());
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!OF_THE_RELEASE.matcher(name).matches()) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }

    @Override
    @SuppressWarnings("unchecked") // The method has these types in every release.
    public Function<LeaseRequest, CompletableFuture<Optional<Lease>>> start(
            List<ModelNode> nodes, RedlockOptions options, Environment environment) {
        try {
            Class<?> type = loadClass(Redlock.class.getName());
            Object builder = loadClass(RedlockOptions.class.getName())
                    .getMethod("builder")
                    .invoke(null);
            builder.getClass().getMethod("memberId", String.class).invoke(builder, options.memberId());
            Object defaults = builder.getClass().getMethod("build").invoke(builder);
            Object engine = type.getConstructor(List.class, defaults.getClass(), Environment.class)
                    .newInstance(nodes, defaults, environment);
            MethodHandle acquire =
                    MethodHandles.publicLookup().unreflect(type.getMethod("acquireAsync", LeaseRequest.class));
            return MethodHandleProxies.asInterfaceInstance(Function.class, acquire.bindTo(engine));
        } catch (ReflectiveOperationException failure) {
            throw new LinkageError("The engine of the release does not start.", failure);
        }
    }
}
