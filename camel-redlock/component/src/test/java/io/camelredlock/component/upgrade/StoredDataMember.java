// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.upgrade;

import io.camelredlock.component.RedlockClusterService;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.apache.camel.CamelContext;
import org.apache.camel.impl.DefaultCamelContext;

/**
 * The JVM of {@link StoredDataIT} that writes or reads. It runs on every release, so it makes only calls that the
 * manual shows. The arguments are {@code write} or {@code read}, the release whose kinds of data it uses, a folder, the
 * nodes, the nodes for the hand-over, and the preset. It ends as by a crash.
 */
final class StoredDataMember {

    final Path folder;
    final String nodes;
    final String handOverNodes;

    /** What the writer tells the reader outside Redis. */
    final Properties notes = new Properties();

    final CamelContext camel = new DefaultCamelContext();
    final RedlockClusterService service;

    private final String preset;

    private StoredDataMember(String[] arguments) throws Exception {
        folder = Path.of(arguments[2]);
        nodes = arguments[3];
        handOverNodes = arguments[4];
        preset = arguments[5];
        service = addServiceTo(camel);
    }

    public static void main(String[] arguments) {
        try {
            new StoredDataMember(arguments)
                    .run(
                            arguments[0].equals("write"),
                            Integer.parseInt(arguments[1].split("\\.", -1)[1]));
            System.out.println("end");
            Runtime.getRuntime().halt(0);
        } catch (Exception | LinkageError failure) {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    RedlockClusterService addServiceTo(CamelContext context) throws Exception {
        RedlockClusterService added = new RedlockClusterService();
        added.setNodes(nodes);
        added.setKeyPrefix("redlock:");
        if (!preset.isEmpty()) {
            added.setPreset(preset);
            added.getConfiguration().setAddressLag(0L);
        }
        context.addService(added);
        return added;
    }

    /** Prints the reader's verdict on one kind of data. */
    static void report(String kind, boolean opens, Object seen) {
        System.out.println((opens ? "opens " : "lost ") + kind + ": " + seen);
    }

    private void run(boolean writes, int minorVersion) throws Exception {
        Path file = folder.resolve("notes");
        if (!writes) {
            try (Reader in = Files.newBufferedReader(file)) {
                notes.load(in);
            }
        }
        List<StoredData> kinds = kindsOf(minorVersion, writes);
        camel.start();
        for (StoredData kind : kinds) {
            if (writes) {
                kind.write();
            } else {
                kind.read();
            }
        }
        camel.stop();
        try (Writer out = Files.newBufferedWriter(file)) {
            notes.store(out, null);
        }
    }

    /** The pauses come last, so that the reader's paused routes have had the most time to run. */
    private List<StoredData> kindsOf(int minorVersion, boolean writes) throws Exception {
        List<StoredData> kinds = new ArrayList<>(List.of(new StoredCounters(this, writes), new StoredHandOver(this)));
        if (minorVersion >= 4) {
            kinds.add(new StoredMarks(this));
            kinds.add(new StoredTicks(this));
        }
        if (minorVersion >= 9) {
            service.setClusterActions(true);
            kinds.add(new StoredPauses(this));
        }
        return kinds;
    }
}
