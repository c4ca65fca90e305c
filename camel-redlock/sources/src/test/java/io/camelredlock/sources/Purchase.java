// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.apache.camel.component.jpa.Consumed;

/** A row of the {@link TableSource}, for JPA. */
@Entity
@Table(name = "orders")
public class Purchase {

    @Id
    int id;

    boolean done;

    @Consumed
    public void markDone() {
        done = true;
    }
}
