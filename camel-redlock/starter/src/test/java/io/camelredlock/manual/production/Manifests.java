// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual.production;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.yaml.snakeyaml.Yaml;

/** Reads the manual's manifests for Kubernetes. */
public final class Manifests {

    private static final Path FOLDER = Path.of("../../src-docs/kubernetes");

    private Manifests() {}

    /** The objects of a manifest, by their kinds. */
    public static Map<Object, Object> read(String manifest) {
        try {
            Iterable<Object> objects = new Yaml().loadAll(Files.readString(FOLDER.resolve(manifest)));
            return StreamSupport.stream(objects.spliterator(), false)
                    .collect(Collectors.toMap(object -> at(object, "kind"), object -> object));
        } catch (IOException unreadable) {
            throw new IllegalStateException(unreadable);
        }
    }

    public static Object at(Object object, String path) {
        Object found = object;
        for (String step : path.split("/", -1)) {
            found = Objects.requireNonNull(
                    found instanceof List<?> list ? list.get(Integer.parseInt(step)) : ((Map<?, ?>) found).get(step),
                    path);
        }
        return found;
    }
}
