// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.guards;

import io.camelredlock.component.internal.exchange.copies.CopyUnitOfWork;
import io.camelredlock.component.internal.support.camel.PrivateFields;
import java.util.List;
import org.apache.camel.Exchange;
import org.apache.camel.component.file.GenericFileOnCompletion;
import org.apache.camel.component.file.GenericFileProcessStrategy;
import org.apache.camel.impl.engine.DefaultUnitOfWork;
import org.apache.camel.spi.UnitOfWork;
import org.jspecify.annotations.Nullable;

/** Finds the completions with which Camel moves the files of an exchange, and their strategies. Needs camel-file. */
public final class FileCompletions {

    private FileCompletions() {}

    public static void requireFields(String user) {
        PrivateFields.require(user, DefaultUnitOfWork.class, "synchronizations");
        PrivateFields.require(user, GenericFileOnCompletion.class, "processStrategy");
    }

    /** Returns Camel's own list of all completions, among which those of the files are. A change to it takes effect. */
    @SuppressWarnings("unchecked")
    static List<Object> listOf(Exchange exchange) {
        UnitOfWork work = exchange.getUnitOfWork();
        return work != null
                        && PrivateFields.read(CopyUnitOfWork.behind(work), "synchronizations", List.class)
                                instanceof List<?> completions
                ? (List<Object>) completions
                : List.of();
    }

    /** Returns the strategy, which all files of one consumer share. */
    static @Nullable GenericFileProcessStrategy<?> strategyOf(GenericFileOnCompletion<?> completion) {
        return (GenericFileProcessStrategy<?>)
                PrivateFields.read(completion, "processStrategy", GenericFileProcessStrategy.class);
    }
}
