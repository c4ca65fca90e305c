// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;

/**
 * The protected resource: a file that several processes append to and that checks fencing tokens.
 *
 * <p>The first line holds the highest token so far, and the ledger refuses any lower one. It checks and appends under a
 * file lock, so the order of the lines is the true order of the ticks. Within a process, only one thread at a time may
 * append.
 */
final class Ledger implements AutoCloseable {

    /** One attempt to append. On Linux and macOS all processes share the clock of {@link System#nanoTime()}. */
    record Tick(long nanos, String member, long token, boolean accepted) {}

    private static final int FENCE_BYTES = 20;

    private final FileChannel file;
    private final boolean fenced;

    /** Opens or creates the file. A ledger that is not fenced accepts every token. */
    Ledger(Path path, boolean fenced) throws IOException {
        this.file =
                FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        this.fenced = fenced;
    }

    /** Appends one entry, or the record of its refusal. */
    Tick append(String member, long token) throws IOException {
        try (FileLock lock = file.lock()) {
            assert lock.isValid();
            long highest = readFence();
            Tick tick = new Tick(System.nanoTime(), member, token, token >= highest || !fenced);
            // The fence comes first, so that a process killed between the two writes cannot leave it too low.
            write(String.format(Locale.ROOT, "%019d\n", Math.max(token, highest)), 0);
            write(tick.nanos() + " " + member + " " + token + " " + tick.accepted() + "\n", file.size());
            return tick;
        }
    }

    /** All entries in their order. */
    static List<Tick> read(Path path) throws IOException {
        if (!Files.exists(path)) {
            return List.of();
        }
        return Files.readAllLines(path).stream()
                .skip(1)
                .map(line -> line.split(" "))
                .map(words -> new Tick(
                        Long.parseLong(words[0]), words[1], Long.parseLong(words[2]), Boolean.parseBoolean(words[3])))
                .toList();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private long readFence() throws IOException {
        ByteBuffer line = ByteBuffer.allocate(FENCE_BYTES);
        return file.read(line, 0) < FENCE_BYTES
                ? 0
                : Long.parseLong(new String(line.array(), StandardCharsets.US_ASCII).trim());
    }

    private void write(String text, long position) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        long at = position;
        while (bytes.hasRemaining()) {
            at += file.write(bytes, at);
        }
    }
}
