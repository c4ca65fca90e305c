// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.upgrade;

import static io.camelredlock.component.upgrade.StoredDataMember.report;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import java.time.Duration;

/** A hand-over string, as it would lie in a queue during the upgrade. */
final class StoredHandOver implements StoredData {

    private static final Duration TTL = Duration.ofMinutes(5);

    private final StoredDataMember member;
    private final Redlock engine;

    StoredHandOver(StoredDataMember member) {
        this.member = member;
        engine = JedisRedlock.connect(
                JedisOptions.builder().nodes(member.handOverNodes).build(),
                RedlockOptions.builder().ttl(TTL).build());
    }

    @Override
    public void write() throws InterruptedException {
        Lease parcel = engine.acquire(engine.request("parcel")).orElseThrow();
        member.notes.setProperty("parcel", Long.toString(parcel.fencingToken()));
        member.notes.setProperty("string", parcel.handover(TTL));
    }

    @Override
    public void read() {
        try (Lease parcel = engine.adopt(member.notes.getProperty("string"))) {
            long token = parcel.fencingToken();
            report("hand-over", token > Long.parseLong(member.notes.getProperty("parcel")), token);
        } catch (RedlockException refused) {
            report("hand-over", false, refused.getClass());
        }
    }
}
