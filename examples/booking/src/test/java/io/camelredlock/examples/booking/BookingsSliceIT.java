// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.booking;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;

/** A test slice needs no Redis. It takes no lock, so it can test only what one caller sees. */
@Tag("slow")
@Tag("scenario")
@DataJpaTest
@Import(Bookings.class)
class BookingsSliceIT {

    @Test
    void theLastSeatIsSoldOnce(
            @Autowired Bookings bookings, @Autowired Concerts concerts, @Autowired ApplicationContext spring) {
        long id = concerts.save(new Concert(1)).getId();

        assertThat(bookings.book(id)).hasValue(1);
        assertThat(bookings.book(id)).isEmpty();
        assertThat(spring.getBeanNamesForType(Redlock.class)).isEmpty();
    }
}
