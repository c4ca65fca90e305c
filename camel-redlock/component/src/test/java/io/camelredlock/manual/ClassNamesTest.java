// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A simple name in a page, a log or a search leads to one file. */
final class ClassNamesTest {

    @Test
    void noTopLevelNameOccursTwice() {
        List<String> names = Repository.files("{camel-redlock,examples}/*/src/{main,generated}/**/[A-Z]*.java")
                .map(file -> file.getFileName().toString())
                .toList();

        assertThat(names).contains("Redlock.java", "Quickstart.java");
        assertThat(names.stream().filter(name -> names.indexOf(name) != names.lastIndexOf(name)))
                .isEmpty();
    }
}
