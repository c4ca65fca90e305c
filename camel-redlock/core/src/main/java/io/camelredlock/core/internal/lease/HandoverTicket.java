// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import io.camelredlock.core.Resource;
import io.camelredlock.core.internal.takeover.DataSetComparison;
import io.camelredlock.core.spi.Incarnation;
import io.camelredlock.core.spi.Token;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * A lease on its way to another process (S-O), and its encoding as a string. The string is secret: it contains the
 * tokens.
 *
 * @param resources the resources with their fencing tokens
 * @param ttlMillis the original ttl of the lease
 * @param nodes each node's part in the lease
 */
public record HandoverTicket(List<Held> resources, long ttlMillis, List<Share> nodes) {

    /** A hand-over string stores the index in this list, so only append to it. */
    private static final List<Resource.Space> SPACES =
            List.of(Resource.Space.LOCK, Resource.Space.LEADERSHIP, Resource.Space.MEMBERS, Resource.Space.ONCE);

    /** Names the version of the format. */
    private static final String PREFIX = "redlock1.";

    /** One resource of the lease. */
    public record Held(Resource resource, long fence) {}

    /**
     * One node's part in the lease.
     *
     * @param node its name
     * @param lists the giver's lists that contain it (S-N3): 1 the first, 2 the second, 3 both
     * @param isFull whether its vote counts
     * @param incarnation the data set that got the keys
     * @param tokens all tokens sent to it, the current one last
     */
    public record Share(String node, int lists, boolean isFull, Incarnation incarnation, List<Token> tokens) {

        public Share {
            tokens = List.copyOf(tokens);
        }

        /**
         * Whether the node still has the data set that got the keys. A classic giver or adopter does not check that.
         */
        public boolean isKeptIn(Incarnation shown) {
            boolean isClassic =
                    (isFull && incarnation.equals(Incarnation.UNKNOWN)) || shown.equals(Incarnation.UNKNOWN);
            return isClassic || DataSetComparison.isContinuedBy(incarnation, shown);
        }
    }

    public HandoverTicket {
        resources = List.copyOf(resources);
        nodes = List.copyOf(nodes);
    }

    /** Returns the node's part, which is empty if the giver did not know the node. */
    public Share share(String node) {
        return nodes.stream()
                .filter(share -> share.node().equals(node))
                .findFirst()
                .orElseGet(() -> new Share(node, 0, false, Incarnation.UNKNOWN, List.of()));
    }

    /** Whether one of the giver's lists has just these nodes. */
    public boolean isOfNodes(Set<String> names) {
        return Stream.of(1, 2)
                .anyMatch(list -> nodes.stream()
                        .filter(share -> (share.lists() & list) != 0)
                        .map(Share::node)
                        .collect(Collectors.toSet())
                        .equals(names));
    }

    public List<Resource> names() {
        return resources.stream().map(Held::resource).toList();
    }

    public String encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            write(out);
            out.writeInt(checksum(bytes.toByteArray(), bytes.size()));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toByteArray());
    }

    private void write(DataOutputStream out) throws IOException {
        out.writeLong(ttlMillis);
        out.writeShort(resources.size());
        for (Held held : resources) {
            out.writeByte(SPACES.indexOf(held.resource().space()));
            out.writeUTF(held.resource().name());
            out.writeLong(held.fence());
        }
        out.writeShort(nodes.size());
        for (Share share : nodes) {
            out.writeUTF(share.node());
            out.writeByte(share.lists());
            out.writeBoolean(share.isFull());
            out.writeUTF(share.incarnation().marker());
            out.writeUTF(share.incarnation().runId());
            out.writeUTF(share.incarnation().replicationId());
            out.writeShort(share.tokens().size());
            for (Token token : share.tokens()) {
                out.writeUTF(token.value());
            }
        }
    }

    /**
     * Parses the result of {@link #encode}.
     *
     * @throws IllegalArgumentException for any other text; the message does not repeat the text
     */
    public static HandoverTicket decode(String text) {
        String trimmed = text.strip();
        if (!trimmed.startsWith(PREFIX)) {
            throw new IllegalArgumentException("this is no hand-over string: those begin with " + PREFIX);
        }
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(trimmed.substring(PREFIX.length()));
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
            HandoverTicket read = read(in);
            boolean isWhole = in.readInt() == checksum(bytes, bytes.length - Integer.BYTES);
            if (isWhole && read.encode().equals(trimmed)) {
                return read;
            }
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException damaged) {
            // Reported below, without the secret content.
        }
        throw new IllegalArgumentException("the hand-over string is damaged: something on its way changed or cut it");
    }

    private static HandoverTicket read(DataInputStream in) throws IOException {
        long ttlMillis = in.readLong();
        List<Held> resources = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            Resource.Space space = SPACES.get(in.readUnsignedByte());
            resources.add(new Held(new Resource(space, in.readUTF()), in.readLong()));
        }
        List<Share> nodes = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            nodes.add(new Share(in.readUTF(), in.readUnsignedByte(), in.readBoolean(), incarnation(in), tokens(in)));
        }
        return new HandoverTicket(resources, ttlMillis, nodes);
    }

    private static Incarnation incarnation(DataInputStream in) throws IOException {
        return new Incarnation(in.readUTF(), in.readUTF(), in.readUTF());
    }

    private static List<Token> tokens(DataInputStream in) throws IOException {
        List<Token> tokens = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            String value = in.readUTF();
            if (!value.matches("[0-9a-f]{32}")) {
                throw new IOException("no token");
            }
            tokens.add(new Token(value));
        }
        return tokens;
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32 sum = new CRC32();
        sum.update(bytes, 0, length);
        return (int) sum.getValue();
    }

    /** Leaves out the secret tokens. */
    @Override
    public String toString() {
        return "hand-over of " + names();
    }

    public Duration ttl() {
        return Duration.ofMillis(ttlMillis);
    }
}
