// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.operate;

import io.camelredlock.core.integration.Pause;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A member's confirmation of the pauses that it obeys, and of the paused work that it still runs. {@link PauseActions}
 * reads the receipts of all members before it tells an operator that the work has stopped. Redis stores a receipt as
 * {@code MEMBER DIGEST NAME...}.
 *
 * @param digest stands for the pauses that hold by the member's clock
 * @param working the paused names whose work still runs on the member
 */
record PauseReceipt(String member, String digest, List<String> working) {

    static final String GROUP = "pauses";
    static final String WORKING = "working";

    private static final String UNCONFIRMED = "unconfirmed";
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f-]{36}");

    /**
     * Returns the digest of a list of pauses. Members of different releases compare their digests, so this function
     * must never change.
     */
    static String digestOf(List<Pause> pauses) {
        String text = EntryWords.join(pauses.stream()
                .sorted(Comparator.comparing(Pause::name))
                .flatMap(pause -> Stream.of(
                        pause.name(),
                        pause.reason(),
                        Long.toString(pause.since().toEpochMilli()),
                        Long.toString(pause.until().map(Instant::toEpochMilli).orElse(0L)))));
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Leaves out the entries that another program wrote. */
    static List<PauseReceipt> parseAll(Collection<String> entries) {
        return entries.stream()
                .map(EntryWords::split)
                .filter(words ->
                        words.size() >= 2 && DIGEST.matcher(words.get(1)).matches())
                .map(words -> new PauseReceipt(words.get(0), words.get(1), words.subList(2, words.size())))
                .toList();
    }

    /**
     * Decides which members may still work on a paused name. A receipt also counts if its member is not listed, because
     * a member leaves the list when its stop begins. If the nodes have several receipts of one member, the worst
     * counts.
     */
    static Map<String, String> waitsFor(String name, String digest, Set<String> members, List<PauseReceipt> receipts) {
        Map<String, String> waitsFor = new TreeMap<>();
        members.forEach(member -> waitsFor.put(member, UNCONFIRMED));
        receipts.forEach(receipt -> waitsFor.remove(receipt.member));
        for (PauseReceipt receipt : receipts) {
            if (receipt.working.contains(name)) {
                waitsFor.put(receipt.member, WORKING);
            } else if (!receipt.digest.equals(digest)) {
                waitsFor.putIfAbsent(receipt.member, UNCONFIRMED);
            }
        }
        return waitsFor;
    }

    String text() {
        return EntryWords.join(Stream.concat(Stream.of(member, digest), working.stream()));
    }
}
