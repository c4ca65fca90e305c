// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static io.camelredlock.sources.ServerProcess.HOST;

import io.camelredlock.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** SeaweedFS as an S3 server on the loopback address. Its program {@code weed} must be on the path. */
final class S3Server implements AutoCloseable {

    private static final AwsBasicCredentials LOGIN = AwsBasicCredentials.create("camel", "test");

    private final int port = FreePorts.next();
    private final S3Client sender = newClient();
    private final ServerProcess server;

    S3Server(Path folder) throws IOException {
        List<String> line = new ArrayList<>(List.of("weed", "-logtostderr", "server", "-dir=.", "-s3"));
        line.addAll(List.of("-ip=" + HOST, "-ip.bind=" + HOST, "-master.telemetry=false"));
        line.addAll(List.of("-s3.port=" + port, grpcOption("s3"), "-s3.port.iceberg=0"));
        line.addAll(List.of("-s3.localSocket=s3.sock", "-filer.localSocket=filer.sock"));
        line.add("-volume.max=200"); // each bucket takes seven volumes
        for (String part : List.of("master", "volume", "filer")) {
            line.addAll(List.of("-" + part + ".port=" + FreePorts.next(), grpcOption(part)));
        }
        ProcessBuilder command = new ProcessBuilder(line);
        command.environment().put("AWS_ACCESS_KEY_ID", LOGIN.accessKeyId());
        command.environment().put("AWS_SECRET_ACCESS_KEY", LOGIN.secretAccessKey());
        server = new ServerProcess(folder, command);
        server.awaitAnswerTo(sender::listBuckets);
    }

    /** SeaweedFS also creates a socket file for this port, in a fixed folder, and a kill leaves it there. */
    private static String grpcOption(String part) {
        int grpc = FreePorts.next();
        new File("/tmp/seaweedfs-" + part + "-grpc-" + grpc + ".sock").deleteOnExit();
        return "-" + part + ".port.grpc=" + grpc;
    }

    int port() {
        return port;
    }

    S3Client newClient() {
        return newClient(port);
    }

    /** Returns a client for a member's registry. It names all that the SDK would otherwise ask other hosts for. */
    static S3Client newClient(int port) {
        return S3Client.builder()
                .endpointOverride(URI.create("http://" + HOST + ":" + port))
                .forcePathStyle(true)
                .region(Region.US_EAST_1)
                .defaultsMode(DefaultsMode.LEGACY)
                .credentialsProvider(StaticCredentialsProvider.create(LOGIN))
                .build();
    }

    /** Waits until the new bucket takes objects. */
    void create(String bucket) {
        sender.createBucket(request -> request.bucket(bucket));
        server.awaitAnswerTo(() -> put(bucket, "probe", "probe"));
        sender.deleteObject(request -> request.bucket(bucket).key("probe"));
    }

    void put(String bucket, String key, String text) {
        sender.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromString(text));
    }

    @Override
    public void close() {
        sender.close();
        server.close();
    }
}
