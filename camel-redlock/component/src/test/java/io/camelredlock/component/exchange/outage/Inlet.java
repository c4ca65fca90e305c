// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import io.camelredlock.component.fixture.KafkaBroker;

/** A consumer with its options and error handlers. */
enum Inlet {
    FILE("file", "", ""),
    MOVE_FAILED("file", "&moveFailed=.failed", ""),
    PRE_MOVE("file", "&preMove=.busy", ""),
    SQL("sql", "", ""),
    ON_CONSUME_FAILED("sql", "&onConsumeFailed=update NAME set state = 'failed' where id = :#id", ""),
    JMS("jms", "", "Set transacted=true"),
    JMS_TRANSACTED("jms", "?transacted=true", ""),
    KAFKA("kafka", "", "Set breakOnFirstError=true"),
    KAFKA_BREAKING("kafka", "&breakOnFirstError=true", ""),
    KAFKA_COMMITTING("kafka", "&breakOnFirstError=true&" + KafkaBroker.COMMITS_ITSELF, ""),
    SEDA("seda", "", "jms: with transacted=true"),
    SEDA_WAY_ROUND("seda", "", ""),
    DEAD_LETTERS("jms", "?transacted=true", ""),
    DEAD_LETTERS_BUT_OURS("jms", "?transacted=true", ""),
    HANDLED("sql", "", ""),
    CATCH("file", "", ""),
    CATCH_BUT_OURS("file", "", ""),
    FALLBACK("file", "", ""),
    STRATEGY("file", "", "");

    final String kind;
    final String options;

    /** What the start must advise a source that forgets. Empty for all others, where no item may come to harm. */
    final String advice;

    Inlet(String kind, String options, String advice) {
        this.kind = kind;
        this.options = options;
        this.advice = advice;
    }

    /** Whether the route has a handler for every exception. It must get the bad item, and no other. */
    boolean getsBadInput() {
        return name().matches("DEAD_LETTERS.*|HANDLED|CATCH.*|FALLBACK");
    }
}
