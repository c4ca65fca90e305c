// SPDX-License-Identifier: Apache-2.0
package org.apache.camel.component.google.pubsub;

import io.camelredlock.component.fixture.FeedEndpoint;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestMember;

/** A feed that the library takes for Pub/Sub, because it knows the kind of an endpoint by its package. */
public final class PubSubLikeFeed extends FeedEndpoint {

    public PubSubLikeFeed(TestMember member, String name, Journal journal) {
        super(member, name, journal);
    }
}
