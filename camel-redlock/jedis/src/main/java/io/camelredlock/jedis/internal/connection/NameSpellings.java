// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gets the look-ups of a host name past the JVM's cache. That cache keeps an address for 30 s and a failure for 10 s,
 * long enough to hide a move or to cost the node its vote (S-D2). It minds case and DNS does not, so another mix of
 * upper and lower case reaches the resolver.
 *
 * <p>The spellings take turns by the clock, so none returns while the cache has its answer, however often the engines
 * of this JVM connect. Such an answer could lead back to the old server. The name as written takes no turn, because
 * other code of the application keeps it in the cache. Immutable.
 *
 * @param cacheSeconds how long the JVM keeps an address; negative for ever
 */
record NameSpellings(String name, int cacheSeconds, Path hostsFile) {

    private static final int MOST_LETTERS = 12;
    private static final int FAILURE_SECONDS = 10;
    private static final int SLOW_LOOK_UP_SECONDS = 5;

    /** An answer can be as old as a turn lasts. With the default cache, this takes four letters. */
    private static final Duration LONGEST_TURN = Duration.ofSeconds(3);

    NameSpellings(String name, int cacheSeconds) {
        this(name, cacheSeconds, Path.of("/etc/hosts"));
    }

    /**
     * The spellings to try, in order. The name as written serves a resolver that minds case. Where it has to come
     * first, the other spelling only gets past a remembered failure.
     */
    List<String> at(long nowNanos) {
        return passesCache()
                ? List.of(spelling(Math.floorDiv(nowNanos, turn().toNanos())), name)
                : List.of(name, spelling(nowNanos / 1_000_000));
    }

    boolean passesCache() {
        return cacheSeconds >= 0 && turn().compareTo(LONGEST_TURN) <= 0 && !isInHostsFile();
    }

    /** The turns of all other spellings together outlast an entry of the cache. */
    private Duration turn() {
        return Duration.ofSeconds((long) Math.max(cacheSeconds, FAILURE_SECONDS) + SLOW_LOOK_UP_SECONDS)
                .dividedBy(Math.max(1, count() - 1));
    }

    private int count() {
        return Math.max(1, (1 << letters().length) - 1);
    }

    /** Each bit of a number above 0 changes the case of one letter. */
    private String spelling(long turn) {
        char[] spelling = name.toCharArray();
        int changes = Math.floorMod(turn, count()) + 1;
        for (int letter : letters()) {
            spelling[letter] ^= (char) (changes % 2 * ('a' - 'A'));
            changes /= 2;
        }
        return new String(spelling);
    }

    private int[] letters() {
        return IntStream.range(0, name.length())
                .filter(at -> name.charAt(at) < 0x80 && Character.isLetter(name.charAt(at)))
                .limit(MOST_LETTERS)
                .toArray();
    }

    /** Some systems, such as Alpine Linux, mind case in that file, and would ask DNS for any other spelling. */
    private boolean isInHostsFile() {
        try (Stream<String> lines = Files.lines(hostsFile, StandardCharsets.ISO_8859_1)) {
            return lines.flatMap(line -> Stream.of(line.replaceFirst("#.*", "").split("\\s+")))
                    .anyMatch(name::equalsIgnoreCase);
        } catch (IOException noSuchFile) {
            return false;
        } catch (SecurityException hidden) {
            return true;
        }
    }
}
