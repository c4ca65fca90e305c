// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.core.recipes.Permits;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeoutException;

/**
 * A member that uses marks and permits. It has the arguments of a {@link PortableMember}, and answers as
 * that does.
 */
final class RecipeMember {

    static final int PERMITS = 3;

    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final Redlock redlock;
    private final Once once;
    private final Permits permits;
    private final Deque<Lease> held = new ArrayDeque<>();
    private Optional<Once.Claim> claim = Optional.empty();

    private RecipeMember(Redlock redlock) {
        this.redlock = redlock;
        this.once = new Once(redlock, "orders").timeout(TIMEOUT);
        this.permits = new Permits(redlock, PERMITS);
    }

    public static void main(String[] arguments) throws Exception {
        try (Redlock redlock = PortableMember.connect(arguments)) {
            PortableMember.serve(redlock, new RecipeMember(redlock)::answer);
        }
    }

    private Object answer(String[] words) throws Exception {
        return switch (words[0]) {
            case "run" -> once.run(words[1], (lease, signal) -> "ran").orElse("skipped");
            case "begin" -> begin(words[1]);
            case "tryBegin" -> once.tryBegin(words[1]).isPresent();
            case "finish" -> claim.orElseThrow().finish();
            case "forget" -> once.forget(words[1]);
            case "clear" -> clear();
            case "raise" -> raise(Long.parseLong(words[1]));
            case "permit" -> takePermit(TIMEOUT);
            case "tryPermit" -> takePermit(Duration.ZERO);
            case "return" -> held.pop().release();
            default -> throw new IllegalArgumentException("unknown command " + words[0]);
        };
    }

    private boolean begin(String key) throws InterruptedException, TimeoutException {
        claim = once.begin(key);
        return claim.isPresent();
    }

    private boolean clear() {
        once.clear();
        return true;
    }

    /** Calls the marks by name, because their class is no API and lies in another package in some releases. */
    private long raise(long number) throws ReflectiveOperationException {
        Object numbers = Redlock.class
                .getMethod("marks", String.class, Duration.class)
                .invoke(redlock, "numbers", Duration.ofDays(1));
        Class<?> type = numbers.getClass();
        Object marks = type.getMethod("timeout", Duration.class).invoke(numbers, TIMEOUT);
        type.getMethod("write", String.class, long.class).invoke(marks, "latest", number);
        return ((OptionalLong) type.getMethod("read", String.class).invoke(marks, "latest")).orElseThrow();
    }

    private boolean takePermit(Duration timeout) throws InterruptedException {
        Optional<Lease> permit = permits.acquire(redlock.request("partner").timeout(timeout));
        permit.ifPresent(held::push);
        return permit.isPresent();
    }
}
