// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.booking;

import io.camelredlock.springboot.WithLock;
import java.util.OptionalInt;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Books the seats of a concert, one at a time among all instances. */
@Service
public class Bookings {

    private final Concerts concerts;

    Bookings(Concerts concerts) {
        this.concerts = concerts;
    }

    /**
     * Returns the number of the seat, or nothing if the concert is sold out. The lock begins before the transaction and
     * ends after its commit. The method takes an id and not an entity, so that it reads inside the lock.
     */
    @WithLock(value = "concert-#{#id}", timeout = "2s")
    @Transactional
    public OptionalInt book(long id) {
        Concert concert = concerts.findById(id).orElseThrow();
        return concert.book() ? OptionalInt.of(concert.getBooked()) : OptionalInt.empty();
    }
}
