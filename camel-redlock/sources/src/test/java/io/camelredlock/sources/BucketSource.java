// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** The bucket "inbox" of an S3 server, with an object for each item. */
final class BucketSource implements Source {

    private static final String BUCKET = "inbox";

    private final S3Server server;

    BucketSource(Path folder) throws IOException {
        server = new S3Server(folder);
        server.create(BUCKET);
    }

    @Override
    public Map<String, String> placeholders() {
        return Map.of("port", Integer.toString(server.port()));
    }

    @Override
    public void send(int item) {
        server.put(BUCKET, item + ".txt", Integer.toString(item));
    }

    @Override
    public void close() {
        server.close();
    }
}
