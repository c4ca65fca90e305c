// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.outage;

import io.camelredlock.component.fixture.KafkaBroker;

/** A consumer with its options and error handlers. */
enum Inlet {
    FILE("file", "", ""),
    MOVE_FAILED("file", "&moveFailed=.failed", "Remove moveFailed"),
    FILE_WAY_ROUND("file", "", ""),
    SQL("sql", "", ""),
    ON_CONSUME_FAILED(
            "sql", "&onConsumeFailed=update NAME set state = 'failed' where id = :#id", "Remove onConsumeFailed"),
    SQL_WAY_ROUND("sql", "", ""),
    JMS("jms", "", "Set transacted=true"),
    JMS_TRANSACTED("jms", "?transacted=true", ""),
    KAFKA("kafka", "", "Set breakOnFirstError=true"),
    KAFKA_BREAKING("kafka", "&breakOnFirstError=true", ""),
    KAFKA_COMMITTING("kafka", "&breakOnFirstError=true&" + KafkaBroker.COMMITS_ITSELF, ""),
    SEDA("seda", "", "jms: with transacted=true"),
    SEDA_WAY_ROUND("seda", "", ""),
    DEAD_LETTERS("jms", "?transacted=true", ".handled(false)"),
    DEAD_LETTERS_WAY_ROUND("jms", "?transacted=true", ""),
    CATCH("file", "", ".rollback()"),
    CATCH_WAY_ROUND("file", "", "");

    final String kind;
    final String options;

    /** What the start must advise; empty if no item may come to harm. */
    final String advice;

    Inlet(String kind, String options, String advice) {
        this.kind = kind;
        this.options = options;
        this.advice = advice;
    }

    /** A way round must still set bad input aside, as the option did that it replaces. */
    boolean getsBadInput() {
        return name().endsWith("WAY_ROUND") && this != SEDA_WAY_ROUND;
    }
}
