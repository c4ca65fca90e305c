// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.folder;

import io.camelredlock.component.RedlockIdempotentRepository;
import java.nio.file.Path;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.main.Main;
import org.apache.camel.support.ExchangeHelper;

/** One of the JVMs that empty the folder. This is all that an application needs. */
final class FolderMember extends RouteBuilder {

    static final String KEY_PREFIX = "redlock-folder:";

    private final String name;
    private final FileLedger ledger;

    private FolderMember(String name, FileLedger ledger) {
        this.name = name;
        this.ledger = ledger;
    }

    /**
     * Runs until it is killed. The arguments are its name, the address of Redis, the shared folder and the ledger's
     * file.
     */
    public static void main(String[] arguments) throws Exception {
        Main camel = new Main();
        camel.addProperty("camel.component.redlock.nodes", arguments[1]);
        camel.addProperty("camel.component.redlock.key-prefix", KEY_PREFIX);
        camel.addProperty("inbox", arguments[2]);
        camel.bind("once", new RedlockIdempotentRepository("inbox"));
        camel.configure().addRoutesBuilder(new FolderMember(arguments[0], new FileLedger(Path.of(arguments[3]))));
        camel.start();
        System.out.println("READY");
        Thread.currentThread().join();
    }

    @Override
    public void configure() {
        from("file:{{inbox}}?readLock=idempotent&idempotentRepository=#once"
                        + "&idempotentKey=${file:name}-${file:size}-${file:modified}")
                .process(this::work);
    }

    private void work(Exchange exchange) throws Exception {
        String file = ExchangeHelper.getMandatoryHeader(exchange, Exchange.FILE_NAME, String.class);
        ledger.append(name, FileLedger.STARTED, file);
        Thread.sleep(500); // stands for the real work
        ledger.append(name, FileLedger.FINISHED, file);
    }
}
