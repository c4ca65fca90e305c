// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.examples.folder.FileLedger.Entry;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileLedgerTest {

    @ParameterizedTest
    @CsvSource({
        "C started/C finished, true",
        "A started/C started/C finished, true",
        "A started, false",
        "A started/C started, false",
        "A started/C started/A finished, false",
        "B started/C started/C finished, false",
        "C started/C finished/C started/C finished, false"
    })
    void onlyTheWorkOfAKilledMemberMayBeRepeated(String history, boolean accepted) {
        List<Entry> entries = Stream.of(history.split("/"))
                .map(entry -> new Entry(entry.substring(0, 1), entry.substring(2), "invoice.txt"))
                .toList();

        assertThat(FileLedger.isFinishedOnce(entries, Set.of("A"))).isEqualTo(accepted);
    }
}
