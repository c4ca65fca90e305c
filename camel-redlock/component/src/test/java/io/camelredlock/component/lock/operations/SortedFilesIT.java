// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.OneLockContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lock keeps the order of a consumer that sorts. */
@Tag("camel-contract")
final class SortedFilesIT extends OneLockContext {

    @ParameterizedTest
    @ValueSource(strings = {"direct:policy", "redlock:files?lockName=${file:name}", "redlock:files?permits=5"})
    void theConsumerWorksOnOneFileAtATime(String lock, @TempDir Path folder) throws Exception {
        List<String> files = IntStream.range(10, 40).mapToObj(String::valueOf).toList();
        for (String file : files) {
            Files.writeString(folder.resolve(file), file);
        }
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("${file:name}");

        startRoutes(r -> {
            r.from("direct:note")
                    .process(exchange ->
                            locks.journal.write(exchange.getMessage().getBody(String.class)));
            r.from("direct:policy").policy(policy).process(exchange -> {});
            r.from("file:" + folder + "?sortBy=file:name&initialDelay=0")
                    .to("direct:note")
                    .to(lock)
                    .to("direct:note");
        });

        await().until(() -> locks.journal.entries().size() == 2 * files.size());
        assertThat(locks.journal.entries()).isSorted();
    }
}
