// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The records that implement {@code equals} themselves still compare every component. */
class RecordEqualityTest {

    @Test
    void resourcesAreEqualBySpaceAndName() {
        assertThat(Resource.lock("orders"))
                .isEqualTo(Resource.lock("orders"))
                .hasSameHashCodeAs(Resource.lock("orders"))
                .isNotEqualTo(Resource.lock("reports"))
                .isNotEqualTo(Resource.leadership("orders"));
        assertThat(Resource.class.getRecordComponents()).hasSize(2);
    }

    @Test
    void incarnationsAreEqualByMarkerAndBothIds() {
        assertThat(new Incarnation("marker", "run", "data"))
                .isEqualTo(new Incarnation("marker", "run", "data"))
                .hasSameHashCodeAs(new Incarnation("marker", "run", "data"))
                .isNotEqualTo(new Incarnation("other", "run", "data"))
                .isNotEqualTo(new Incarnation("marker", "other", "data"))
                .isNotEqualTo(new Incarnation("marker", "run", "other"));
        assertThat(Incarnation.class.getRecordComponents()).hasSize(3);
    }
}
