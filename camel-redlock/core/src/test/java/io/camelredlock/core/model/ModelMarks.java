// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.MarkAction;
import io.camelredlock.core.spi.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** The marks of a {@link ModelServer}, and what {@code mark.lua} does with them. */
final class ModelMarks {

    private static final long FORGOTTEN = -1;

    private record Mark(long counter, long number, long endMillis, boolean hasExpiry) {}

    private static final Mark NONE = new Mark(0, 0, Long.MIN_VALUE, true);

    private final Map<Resource, Mark> marks = new HashMap<>();
    private final Map<String, Long> counters = new HashMap<>();

    ModelMarks copy() {
        ModelMarks copy = new ModelMarks();
        copy.marks.putAll(marks);
        copy.counters.putAll(counters);
        return copy;
    }

    /** With {@code isSwept}, a mark gets no expiry. It still counts only until its end, so the model needs no sweep. */
    Answer run(Command command, long now, long longest, boolean isSwept) {
        Resource key = command.resources().get(0);
        OptionalLong before = number(key, now);
        switch (MarkAction.of(command)) {
            case READ -> before.ifPresent(number -> renew(command, number, now, isSwept));
            case WRITE -> raise(command, command.fences().get(1), now, isSwept);
            case COPY -> {
                if (!wasJustDeleted(key, now, longest)) {
                    raise(command, command.fences().get(1), now, isSwept);
                }
            }
            case FORGET -> marks.put(key, new Mark(FORGOTTEN, 0, now + longest, true));
            case CLEAR -> counters.put(key.name(), Math.max(now, counter(key) + 1));
        }
        List<Long> found = before.stream().boxed().toList();
        if (MarkAction.of(command) != MarkAction.READ) {
            return Answer.ok(found);
        }
        long sinceClear = counter(key) == 0 ? -1 : Math.max(1, now - counter(key));
        return new Answer(Outcome.OK, found, new Answer.Present("", sinceClear), "", Evidence.NONE, List.of());
    }

    /** The grant of a key of work shows its mark, if that has an expiry. */
    Answer granted(List<Resource> resources, List<Long> fences, long now) {
        if (resources.size() > 1 || resources.get(0).space() != Resource.Space.ONCE) {
            return Answer.granted(fences);
        }
        Resource key = new Resource(Resource.Space.MARK, resources.get(0).name());
        return number(key, now).isPresent() && stored(key, now).hasExpiry()
                ? Answer.grantedMarked(fences, millisLeft(key, now))
                : Answer.granted(fences);
    }

    OptionalLong number(Resource key, long now) {
        Mark mark = stored(key, now);
        return mark.endMillis() >= now && mark.counter() == counter(key)
                ? OptionalLong.of(mark.number())
                : OptionalLong.empty();
    }

    /** Whether the key exists, even if its mark is forgotten or cleared. */
    boolean exists(Resource key, long now) {
        return stored(key, now).endMillis() >= now;
    }

    long millisLeft(Resource key, long now) {
        return number(key, now).isPresent() ? stored(key, now).endMillis() - now : 0;
    }

    private void renew(Command command, long number, long now, boolean isSwept) {
        Resource key = command.resources().get(0);
        if (2 * millisLeft(key, now) < command.ttlMillis()) {
            raise(command, number, now, isSwept);
        } else if (isSwept) {
            marks.put(key, new Mark(counter(key), number, stored(key, now).endMillis(), false));
        }
    }

    private void raise(Command command, long number, long now, boolean isSwept) {
        Resource key = command.resources().get(0);
        long highest = Math.max(number, number(key, now).orElse(0));
        marks.put(
                key,
                new Mark(counter(key), highest, now + Math.max(command.ttlMillis(), millisLeft(key, now)), !isSwept));
    }

    private boolean wasJustDeleted(Resource key, long now, long longest) {
        return stored(key, now).counter() == FORGOTTEN || Math.abs(now - counter(key)) < longest;
    }

    private Mark stored(Resource key, long now) {
        Mark mark = marks.getOrDefault(key, NONE);
        return mark.endMillis() >= now ? mark : NONE;
    }

    private long counter(Resource key) {
        return counters.getOrDefault(key.name().split(":", 2)[0], 0L);
    }
}
