// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.LockTakenException;
import io.camelredlock.springboot.lock.BoxOffice.Concert;
import io.camelredlock.springboot.lock.BoxOffice.Sales;
import io.camelredlock.springboot.lock.BoxOffice.Tour;
import jakarta.persistence.LockModeType;
import org.hibernate.Hibernate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/**
 * A method that changes an entity from before its lock, which no argument names, is warned of. No correct method is.
 */
@Tag("slow")
@Tag("camel-contract")
@Isolated
@ExtendWith(OutputCaptureExtension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class StaleEntityIT {

    private static final String WARNING = "has changed an entity that was loaded before the lock";

    /** An argument that is neither an entity nor its id. */
    private static final Object FORM = new Object();

    private final BoxOffice office = new BoxOffice();
    private Sales sales;
    private long id;

    @BeforeEach
    void open() {
        sales = office.newApplication();
        id = office.newConcert();
    }

    @AfterEach
    void hibernateWasUnderstood(CapturedOutput log) {
        assertThat(log).doesNotContain("could not look into");
    }

    @AfterAll
    void close() {
        office.close();
    }

    private void sell() {
        sales.sell(id, () -> office.find(id).sell());
    }

    private void sellUnnamed() {
        sales.change(FORM, () -> office.find(id).sell());
    }

    private void sellElsewhere() {
        Shop.elsewhere(this::sell).join();
    }

    private void in(String caller, Runnable work) {
        if (caller.equals("request")) {
            office.inRequest(work);
        } else {
            office.inTransaction(work);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"request", "transaction"})
    void theFirstCallWarnsWithoutContentionAndLeavesTheEntityAlone(String caller, CapturedOutput log) {
        in(caller, () -> {
            office.find(id);
            sellUnnamed();
        });
        assertThat(log).containsOnlyOnce(WARNING).contains("@WithLock on", "Sales.change", "BoxOffice$Concert");

        in(caller, () -> {
            Concert early = office.find(id);
            sellElsewhere();
            sellUnnamed();
            assertThat(office.entities.contains(early)).isTrue();
        });
        assertThat(office.sold(id)).as("one of three sales is lost").isEqualTo(2);
        assertThat(log).containsOnlyOnce(WARNING);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"embedded", "collection", "flushed", "cleared", "ownTransaction", "secondCall", "otherLock"})
    void otherFormsOfTheMistakeWarn(String form, CapturedOutput log) {
        in(form.equals("ownTransaction") ? "request" : "transaction", () -> {
            Concert early = office.find(id);
            Hibernate.initialize(early.guests);
            switch (form) {
                case "embedded" -> sales.change(FORM, () -> early.hall.seats++);
                // Even an argument does not help, because the entity's row does not show its collections.
                case "collection" -> sales.sell(id, () -> early.guests.add("Ada"));
                case "ownTransaction" -> sales.look(FORM, () -> office.inTransaction(early::sell));
                case "otherLock" -> sales.sell(office.newId(), this::sell);
                case "secondCall" -> {
                    sales.change(FORM, () -> {});
                    sellUnnamed();
                }
                default ->
                    sales.change(FORM, () -> {
                        early.sell();
                        office.entities.flush();
                        if (form.equals("cleared")) {
                            office.entities.clear();
                        }
                    });
            }
        });
        assertThat(log).containsOnlyOnce(WARNING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"request", "transaction"})
    void bothCuresLoseNoSale(String caller, CapturedOutput log) {
        in(caller, () -> {
            office.entities
                    .createQuery("select count(*) from Concert where id = " + id)
                    .getSingleResult();
            sellElsewhere();
            sell();
        });
        in(caller, () -> {
            office.find(id);
            sellElsewhere();
            sales.change(FORM, () -> {
                office.entities.refresh(office.find(id));
                office.find(id).sell();
            });
        });
        assertThat(office.sold(id)).isEqualTo(4);
        assertThat(log).doesNotContain(WARNING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"request", "transaction"})
    void anEntityThatAnArgumentNamesIsLeftOut(String caller, CapturedOutput log) {
        in(caller, () -> {
            office.find(id);
            sell();
            sell();
        });
        in(caller, () -> {
            office.find(id);
            sellElsewhere();
            sell();
        });
        assertThat(log).doesNotContain(WARNING);
    }

    @Test
    void anEntityWithAVersionIsLeftOut(CapturedOutput log) {
        Tour tour = new Tour();
        tour.id = id;
        office.inTransaction(() -> office.entities.persist(tour));
        office.inRequest(() -> {
            Tour early = office.entities.find(Tour.class, id);
            sales.sell(id, () -> early.sold++);
        });
        assertThat(log).doesNotContain(WARNING);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewEntityIsLeftOut(boolean isFlushed, CapturedOutput log) {
        office.inTransaction(() -> {
            Concert fresh = new Concert();
            fresh.id = office.newId();
            office.entities.persist(fresh);
            if (isFlushed) {
                office.entities.flush();
            }
            sales.sell(fresh.id, fresh::sell);
        });
        assertThat(log).doesNotContain(WARNING);
    }

    @Test
    void anUninitialisedEntityIsLeftOutAndStaysSo(CapturedOutput log) {
        office.inRequest(() -> {
            Concert reference = office.entities.getReference(Concert.class, id);
            sales.sell(id, () -> {});
            assertThat(Hibernate.isInitialized(reference)).isFalse();
            sellElsewhere();
            sales.sell(id, reference::sell);
        });
        assertThat(office.sold(id)).isEqualTo(2);
        assertThat(log).doesNotContain(WARNING);
    }

    @Test
    void anEntityThatTheMethodDoesNotChangeIsLeftOut(CapturedOutput log) {
        long other = office.newConcert();
        office.inTransaction(() -> {
            Concert early = office.find(other);
            sell();
            assertThat(Hibernate.isInitialized(early.guests)).isFalse();
            sales.sell(office.newId(), () -> Hibernate.initialize(early.guests));
            early.title = "changed by the caller";
            sales.sell(office.newId(), () -> {});
            sales.sell(office.newId(), office.entities::flush);
            assertThat(early.writes).isOne();
        });
        assertThat(log).doesNotContain(WARNING);
    }

    @Test
    void aRowLockOrAPermitNeedsNoWarning(CapturedOutput log) {
        office.inTransaction(() -> {
            office.entities.find(Concert.class, id, LockModeType.PESSIMISTIC_WRITE);
            sell();
        });
        office.inRequest(() -> sales.limited(id, office.find(id)::sell));
        assertThat(log).doesNotContain(WARNING);
    }

    @Test
    void anEntityThatWasLoadedUnderTheSameLockIsLeftOut(CapturedOutput log) {
        Runnable loadAndSell = () -> {
            office.find(id);
            sellUnnamed();
        };
        sales.change(FORM, loadAndSell);
        office.inTransaction(() -> {
            sellUnnamed();
            sellUnnamed();
        });
        office.inRequest(() ->
                Shop.unchecked(() -> office.redlock.use(office.redlock.request("season"), (lease, signal) -> {
                    loadAndSell.run();
                    return true;
                })));
        assertThat(office.sold(id)).isEqualTo(4);
        assertThat(log).doesNotContain(WARNING);
    }

    @Test
    void aCallLooksAtABoundedPartOfALargeSession() {
        office.database.update(
                "insert into concert(id, sold, writes, title, seats) select -x, 0, 0, '', 0 from system_range(1, 2000)");
        office.inRequest(() -> {
            office.entities
                    .createQuery("from Concert where id < 0", Concert.class)
                    .getResultList();
            long before = BoxOffice.Hall.READS.get();
            sales.locked(id, () -> {});
            assertThat(BoxOffice.Hall.READS.get() - before).isBetween(1L, 2000L - 1);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"request", "transaction"})
    void aCallerThatKeepsItsConnectionLearnsOfItWhenItGivesUp(String caller) {
        Runnable wait = () -> sales.sellSoon(id, () -> {});

        sales.sell(id, () -> {
            assertThatThrownBy(Shop.elsewhere(wait)::join).cause().hasMessageNotContaining("open-in-view");
            assertThatThrownBy(Shop.elsewhere(() -> in(caller, () -> {
                        office.find(id);
                        wait.run();
                    }))::join)
                    .cause()
                    .isInstanceOf(LockTakenException.class)
                    .hasMessageContaining("open-in-view");
        });
    }
}
