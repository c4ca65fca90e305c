// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.springboot.lock.BoxOffice.Act;
import io.camelredlock.springboot.lock.BoxOffice.Concert;
import io.camelredlock.springboot.lock.BoxOffice.Festival;
import io.camelredlock.springboot.lock.BoxOffice.Place;
import io.camelredlock.springboot.lock.BoxOffice.Poster;
import io.camelredlock.springboot.lock.BoxOffice.Sales;
import io.camelredlock.springboot.lock.BoxOffice.Seat;
import io.camelredlock.springboot.lock.BoxOffice.Tour;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.Hibernate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.OptimisticLockingFailureException;

/** A method sees what the previous holder wrote to an entity that its arguments name, and its caller loses nothing. */
@Tag("slow")
@Tag("camel-contract")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ReloadedEntityIT {

    private final BoxOffice office = new BoxOffice();
    private final Sales sales = office.newApplication();
    private long id;

    @BeforeEach
    void open() {
        id = office.newConcert();
    }

    @AfterAll
    void close() {
        office.close();
    }

    private void sellElsewhere(long concert) {
        Shop.elsewhere(() -> sales.sell(concert, () -> office.find(concert).sell()))
                .join();
    }

    private void in(String caller, Runnable work) {
        if (caller.equals("request")) {
            office.inRequest(work);
        } else {
            office.inTransaction(work);
        }
    }

    @ParameterizedTest
    @CsvSource({"request, id", "transaction, id", "request, entity", "request, proxy", "request, ids"})
    void noSaleIsLost(String caller, String form) {
        in(caller, () -> {
            Concert early = form.equals("proxy") ? office.entities.getReference(Concert.class, id) : office.find(id);
            Hibernate.initialize(early);
            sellElsewhere(id);
            Object argument = switch (form) {
                case "id" -> id;
                case "ids" -> List.of(office.newId(), id);
                default -> early;
            };

            sales.change(argument, early::sell);
        });
        assertThat(office.sold(id)).isEqualTo(2);
    }

    @Test
    void aCallThatReentersTheLockReloadsItsOwnArgument() {
        long second = office.newConcert();
        office.inTransaction(() -> {
            List<Concert> batch = List.of(office.find(id), office.find(second));
            sellElsewhere(second);

            batch.forEach(concert -> sales.change(concert, concert::sell));
        });
        assertThat(List.of(office.sold(id), office.sold(second))).containsExactly(1, 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"embedded", "reference"})
    void everyKindOfColumnCounts(String column) {
        String name = newFestival();
        office.inRequest(() -> {
            Concert concert = office.find(id);
            Festival festival = office.entities.find(Festival.class, name);
            if (column.equals("embedded")) {
                office.database.update("update concert set seats = 9 where id = ?", id);
                sales.look(id, () -> assertThat(concert.hall.seats).isEqualTo(9));
            } else {
                office.database.update("update festival set finale_id = null where name = ?", name);
                sales.look(name, () -> assertThat(festival.finale).isNull());
            }
        });
    }

    @Test
    void aCompositeIdNamesItsEntityToo() {
        Seat seat = new Seat();
        seat.concert = id;
        office.inTransaction(() -> office.entities.persist(seat));
        Place place = new Place(id, 0);
        office.inRequest(() -> {
            Seat early = office.entities.find(Seat.class, place);
            office.database.update("update seat set guest = 'Ada' where concert = ?", id);

            sales.change(place, () -> assertThat(early.guest).isEqualTo("Ada"));
        });
    }

    @Test
    void anUnchangedRowLeavesTheEntityAndTheCallersChangesAlone() {
        String name = newFestival();
        office.inTransaction(() -> {
            Concert concert = office.find(id);
            Festival festival = office.entities.find(Festival.class, name);
            List<String> guests = concert.guests;
            concert.title = "Encore";
            festival.sell();

            sales.change(List.of(id, name), concert::sell);

            assertThat((Object) concert.guests).isSameAs(guests);
            assertThat(concert.writes).isZero();
            assertThat(concert.title).isEqualTo("Encore");
            assertThat(festival.sold).isOne();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"column", "embedded", "element", "collection"})
    void aChangeOfTheCallerToAnOutdatedEntityFailsTheCall(String change) {
        office.inRequest(() -> {
            Concert early = office.find(id);
            switch (change) {
                case "column" -> early.title = "Encore";
                case "embedded" -> early.hall.seats++;
                case "element" -> early.guests.add("Ada");
                default -> early.guests = new ArrayList<>(List.of("Ada"));
            }
            sellElsewhere(id);

            assertThatThrownBy(() -> sales.sell(id, early::sell))
                    .isInstanceOf(OptimisticLockingFailureException.class)
                    .hasMessageContainingAll("Sales.sell", "Concert", "inside the method");
        });
        assertThat(office.sold(id)).isOne();
    }

    @Test
    void aChangeThatTheReloadWouldReachByACascadeIsSaved() {
        String name = newFestival();
        office.inTransaction(() -> {
            Festival early = outdatedWithChangedAct(name);

            sales.change(name, early::sell);
        });

        assertThat(office.database.queryForObject("select sold from festival where name = ?", Integer.class, name))
                .isEqualTo(2);
        assertThat(office.database.queryForObject("select fee from act where id = ?", Integer.class, id))
                .isEqualTo(50);
    }

    @Test
    void withoutATransactionSuchAChangeFailsTheCall() {
        String name = newFestival();
        office.inRequest(() -> {
            outdatedWithChangedAct(name);

            assertThatThrownBy(() -> sales.look(name, () -> {})).isInstanceOf(OptimisticLockingFailureException.class);
            assertThat(office.entities.find(Act.class, id).fee).isEqualTo(50);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"request", "transaction"})
    void aValueThatTheDatabaseHasRoundedIsNoChange(String caller) {
        String name = newFestival();
        in(caller, () -> {
            Festival festival = office.entities.find(Festival.class, name);
            office.inTransaction(() -> {
                festival.opening = Instant.ofEpochSecond(1, 123_456_789);
                festival.price = new BigDecimal("9.996");
                office.entities.flush();
            });
            List<Act> acts = festival.acts;

            sales.change(name, () -> assertThat((Object) festival.acts).isSameAs(acts));
            festival.sell();
            sales.change(name, () -> assertThat(festival.sold).isOne());
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"opening = dateadd(microsecond, 1, opening)", "price = price + 0.01"})
    void theSmallestChangeOfSuchAValueCounts(String change) {
        String name = newFestival();
        office.database.update("update festival set opening = now(), price = 10 where name = ?", name);
        office.inRequest(() -> {
            office.entities.find(Festival.class, name).sell();
            office.database.update("update festival set " + change + " where name = ?", name);

            assertThatThrownBy(() -> sales.change(name, () -> {}))
                    .isInstanceOf(OptimisticLockingFailureException.class);
        });
    }

    @ParameterizedTest
    @CsvSource({"request, method", "transaction, method", "transaction, caller"})
    void aChangeToACollectionThatTheReloadHasReplacedFailsTheCommit(String caller, String changer) {
        Runnable work = () -> {
            List<String> guests = office.find(id).guests;
            Hibernate.initialize(guests);
            sellElsewhere(id);

            sales.sell(id, changer.equals("method") ? () -> guests.add("Ada") : () -> {});
            if (changer.equals("caller")) {
                guests.add("Ada");
            }
        };

        assertThatThrownBy(() -> in(caller, work))
                .isInstanceOf(OptimisticLockingFailureException.class)
                .hasMessageContainingAll("Sales.sell", "Concert.guests");
    }

    @Test
    void aCollectionThatIsTakenFromTheReloadedEntityIsSaved() {
        office.inTransaction(() -> {
            Concert early = office.find(id);
            Hibernate.initialize(early.guests);
            sellElsewhere(id);

            sales.sell(id, () -> early.guests.add("Ada"));
        });
        office.inRequest(() -> assertThat(office.find(id).guests).containsExactly("Ada"));
    }

    @Test
    void aRowThatTheTransactionHasWrittenIsNoConflict() {
        String name = newFestival();
        office.inTransaction(() -> {
            Festival festival = office.entities.find(Festival.class, name);
            festival.price = BigDecimal.ONE;
            office.entities.flush();
            office.entities.createQuery("update Festival set price = 2").executeUpdate();
            festival.sell();

            sales.change(name, festival::sell);

            assertThat(festival.sold).isEqualTo(2);
        });
    }

    @Test
    void aValueThatCannotBeComparedIsNoConflict() {
        Poster poster = new Poster();
        office.inTransaction(() -> office.entities.persist(poster));
        office.inRequest(() -> {
            Poster early = office.entities.find(Poster.class, poster.id);
            early.motif.append(" and moon");

            sales.change(early, () -> assertThat(early.motif).hasToString("stars and moon"));
        });
    }

    /** The caller may have compared the version with that of a form, and relies on the conflict. */
    @Test
    void anEntityWithAVersionStillReportsItsConflict() {
        Tour tour = new Tour();
        tour.id = id;
        office.inTransaction(() -> office.entities.persist(tour));
        office.inRequest(() -> {
            Tour early = office.entities.find(Tour.class, id);
            office.database.update("update tour set sold = 1, version = 1 where id = ?", id);

            assertThatThrownBy(() -> sales.sell(id, () -> early.sold++))
                    .isInstanceOf(OptimisticLockingFailureException.class);
        });
    }

    private String newFestival() {
        Festival festival = new Festival();
        festival.name = "festival-" + id;
        Act act = new Act();
        act.id = id;
        act.festival = festival;
        festival.acts.add(act);
        office.inTransaction(() -> {
            festival.finale = office.find(id);
            office.entities.persist(festival);
        });
        return festival.name;
    }

    private Festival outdatedWithChangedAct(String name) {
        Festival festival = office.entities.find(Festival.class, name);
        office.entities.find(Act.class, id).fee = 50;
        Shop.elsewhere(() -> office.database.update("update festival set sold = 1 where name = ?", name))
                .join();
        return festival;
    }
}
