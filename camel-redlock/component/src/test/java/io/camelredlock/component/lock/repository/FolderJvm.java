// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.camelredlock.component.RedlockConstants;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.camel.Exchange;

/**
 * A member JVM that reads folders. The arguments are the nodes and the URIs of the folders. It prints {@code begins},
 * {@code holds} and {@code ends} with the file and its fencing token. After the input {@code hold}, each route stays
 * inside its next work until {@code go}. It echoes its input.
 */
final class FolderJvm {

    private volatile CountDownLatch gate = new CountDownLatch(0);

    private FolderJvm() {}

    public static void main(String[] arguments) throws Exception {
        new FolderJvm().run(arguments[0], List.of(arguments).subList(1, arguments.length));
    }

    private void run(String nodes, List<String> folders) throws Exception {
        try (OnceMember member = new OnceMember(nodes)) {
            member.once.setMaxHold(300_000);
            member.start(r -> folders.forEach(folder -> r.from(folder).process(this::work)));
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                gate.countDown();
                gate = new CountDownLatch(line.equals("hold") ? 1 : 0);
                System.out.println(line);
            }
        }
    }

    private void work(Exchange exchange) throws InterruptedException {
        String file = exchange.getMessage().getBody(String.class) + " "
                + exchange.getMessage().getHeader(RedlockConstants.FENCING_TOKEN, 0);
        System.out.println("begins " + file);
        CountDownLatch current = gate;
        if (current.getCount() > 0) {
            System.out.println("holds " + file);
            current.await();
        }
        System.out.println("ends " + file);
    }
}
