// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;

/** Spring Boot would start Artemis in every test. A property would miss the tests that bring their own settings. */
final class NoEmbeddedBroker implements AutoConfigurationImportFilter {

    @Override
    public boolean[] match(String[] classes, AutoConfigurationMetadata metadata) {
        boolean[] isKept = new boolean[classes.length];
        for (int i = 0; i < classes.length; i++) {
            isKept[i] = !String.valueOf(classes[i]).endsWith(".ArtemisAutoConfiguration");
        }
        return isKept;
    }
}
