// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("lint")
final class PublicApiTest {

    @Test
    void onlyListedTypesArePublic() {
        new PublicApi(PublicApiTest.class).isAsListed();
    }
}
