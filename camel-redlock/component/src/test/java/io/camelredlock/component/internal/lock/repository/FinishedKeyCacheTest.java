// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FinishedKeyCacheTest implements FinishedKeyCache.Store, FinishedKeyCache.Folder {

    private final List<String> files = new ArrayList<>(
            IntStream.range(0, 1_000).mapToObj(Integer::toString).toList());
    private final Set<String> marks = new HashSet<>(files);
    private final List<String> read = new ArrayList<>();
    private final AtomicLong clock = new AtomicLong();
    private FinishedKeyCache finished =
            new FinishedKeyCache(this, clock::get, Duration.ofDays(7).toMillis());
    private boolean listsAll;
    private boolean isDown;
    private int trips;

    @Test
    void anAnswerHoldsForOnePeriod() {
        assertThat(poll(Duration.ZERO)).isEmpty();
        assertThat(trips).isEqualTo(2);
        marks.remove("500");

        assertThat(poll(FinishedKeyCache.PERIOD.minusNanos(1))).isEmpty();
        assertThat(trips).isZero();
        assertThat(poll(Duration.ofNanos(1))).containsExactly("500");
        assertThat(trips).isEqualTo(2);
        marks.clear();
        assertThat(poll(FinishedKeyCache.PERIOD)).isEqualTo(files);
    }

    @Test
    void aShortRetentionIsRenewedInTime() {
        finished = new FinishedKeyCache(this, clock::get, 4_000);
        poll(Duration.ZERO);

        poll(Duration.ofSeconds(1));

        assertThat(read).hasSameSizeAs(files);
    }

    @Test
    void aFileThatHasLeftIsNoLongerRenewedAndIsDropped() {
        poll(Duration.ZERO);
        files.remove("500");
        poll(FinishedKeyCache.PERIOD);

        for (int period = 0; period < FinishedKeyCache.IDLE_PERIODS; period++) {
            poll(FinishedKeyCache.PERIOD);
            assertThat(read).hasSameSizeAs(files).doesNotContain("500");
        }
        assertThat(finished.size()).isEqualTo(files.size());
    }

    @Test
    void filesThatThisMemberHasFinishedInAnyOrderTakeOneRoundTrip() {
        marks.clear();
        poll(Duration.ZERO);
        files.forEach(finished::finished);
        marks.addAll(files);
        Collections.reverse(files);

        assertThat(poll(Duration.ZERO)).isEmpty();
        assertThat(trips).isOne();
    }

    @Test
    void aPollThatListsAllReadsNewFilesTogetherAndEachTime() {
        listsAll = true;
        marks.clear();
        assertThat(poll(Duration.ZERO)).isEqualTo(files);
        assertThat(trips).isEqualTo(2);
        marks.add("500");

        assertThat(poll(Duration.ZERO)).hasSize(files.size() - 1);
        assertThat(trips).isOne();
    }

    @Test
    void anOutageSendsOneBatchAndForgetsNoFile() {
        poll(Duration.ZERO);
        finished.outdate();
        isDown = true;
        read.clear();
        files.forEach(
                file -> assertThatThrownBy(() -> finished.isDone(file, this)).hasMessage("down"));
        assertThat(read).hasSize(2 * files.size());
        isDown = false;

        assertThat(poll(Duration.ZERO)).isEmpty();
        assertThat(trips).isEqualTo(2);
    }

    /** Returns the files that are not finished. */
    private List<String> poll(Duration pause) {
        clock.addAndGet(pause.toNanos());
        trips = 0;
        read.clear();
        return files.stream().filter(file -> !finished.isDone(file, this)).toList();
    }

    @Override
    public boolean isDone(String key) {
        return Optional.ofNullable(readAll(List.of(key)).get(key))
                .orElseThrow(() -> new IllegalStateException("down"))
                .isPresent();
    }

    @Override
    public Map<String, OptionalLong> readAll(List<String> keys) {
        trips++;
        read.addAll(keys);
        return keys.stream()
                .filter(key -> !isDown)
                .collect(Collectors.toMap(
                        key -> key, key -> marks.contains(key) ? OptionalLong.of(0) : OptionalLong.empty()));
    }

    @Override
    public boolean keepsFiles() {
        return true;
    }

    @Override
    public boolean listsAll() {
        return listsAll;
    }

    @Override
    public List<String> keys() {
        return files;
    }
}
