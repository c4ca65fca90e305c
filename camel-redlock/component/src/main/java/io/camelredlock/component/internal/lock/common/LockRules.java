// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.common;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockOperation;
import io.camelredlock.component.RedlockScope;
import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.LockPurpose;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.recipes.Permits;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.camel.Component;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.spi.PropertyConfigurerGetter;
import org.apache.camel.spi.UnitOfWork;
import org.apache.camel.support.LanguageSupport;
import org.jspecify.annotations.Nullable;

/**
 * Rejects options and uses of a lock that cannot work, such as the hand-over of a permit. Endpoints and policies check
 * their options here when they start, so that a mistake fails the start and not every exchange.
 */
public final class LockRules {

    private static final List<RedlockOperation> WITH_PERMITS = List.of(
            RedlockOperation.acquire, RedlockOperation.tryAcquire, RedlockOperation.extend, RedlockOperation.release);

    private static final Pattern INNERMOST_BRACES = Pattern.compile("\\{[^{}]*}");
    private static final Pattern OPTION = Pattern.compile("\\?([\\w-]+)=");

    private LockRules() {}

    /**
     * Refuses an expression in the path, which would lock that very text. Evaluating it instead would run expressions
     * in data, as when a bean sends to {@code "redlock:" + id}.
     */
    public static void refuseExpressionInPath(String path) {
        if (LanguageSupport.hasSimpleFunction(path)) {
            throw new IllegalArgumentException(
                    "a plain to evaluates no expression in its path: write redlock:LABEL?lockName="
                            + SafeText.line(path));
        }
    }

    /**
     * Refuses an option that has slipped into the name of a lock. Only our own options count, and none in a URL. The
     * message omits the name, because it may have a secret.
     */
    public static void refuseOptionInName(String name, @Nullable Component redlock) {
        for (Matcher found = OPTION.matcher(name.contains("://") ? "" : withoutExpressions(name)); found.find(); ) {
            if (redlock != null
                    && redlock.getEndpointPropertyConfigurer() instanceof PropertyConfigurerGetter options
                    && options.getOptionType(found.group(1).replace("-", ""), true) != null) {
                throw new IllegalArgumentException("the option " + found.group(1) + " is inside the name of a lock:"
                        + " write & in place of that question mark, or set it as a property of the RedlockPolicy");
            }
        }
    }

    private static String withoutExpressions(String name) {
        String shorter = INNERMOST_BRACES.matcher(name).replaceAll("");
        return shorter.equals(name) ? name : withoutExpressions(shorter);
    }

    /**
     * Validates the options when an endpoint or policy starts.
     *
     * @throws IllegalArgumentException with the conflicting options and their values
     */
    public static void check(LockSettings settings, Redlock redlock) {
        if (settings.getMinHold() < 0 || settings.getMinHold() > settings.getMaxHold()) {
            throw new IllegalArgumentException("minHold " + settings.getMinHold() + " ms must be between 0 and maxHold "
                    + settings.getMaxHold() + " ms");
        }
        new Permits(redlock, settings.getPermits())
                .check(LockStepParameters.acquire(List.of("any"), settings).request(redlock, settings));
        if (settings.getPermits() > 1 && isSplit(settings)) {
            throw new IllegalArgumentException(
                    "permits cannot be combined with separator: a permit belongs to one name");
        }
    }

    public static void checkResource(LockSettings settings, String resource, Redlock redlock) {
        LeaseRequest request = redlock.request(
                ResourceNames.of(resource, settings.getSeparator()).toArray(String[]::new));
        redlock.check(request);
        if (settings.getPermits() > 1) {
            new Permits(redlock, settings.getPermits()).check(request);
        }
    }

    public static void checkPermits(LockSettings settings, RedlockOperation operation) {
        if (settings.getPermits() > 1 && !WITH_PERMITS.contains(operation)) {
            throw new IllegalArgumentException(
                    "permits cannot be combined with operation=" + operation + ", only with " + WITH_PERMITS);
        }
    }

    public static void checkTick(LockSettings settings, RedlockOperation operation, @Nullable Long period) {
        if (operation != RedlockOperation.oncePerTick) {
            if (period != null) {
                throw new IllegalArgumentException("period needs operation=oncePerTick, not " + operation);
            }
            return;
        }
        if (period != null && period <= 0) {
            throw new IllegalArgumentException("period must be at least 1 ms, but is " + period + " ms");
        }
        if (isSplit(settings)) {
            throw new IllegalArgumentException(
                    "operation=oncePerTick cannot be combined with separator: a schedule has one name");
        }
        if (settings.getScope() == RedlockScope.manual) {
            throw new IllegalArgumentException(
                    "operation=oncePerTick cannot be combined with scope=manual: a tick ends with its exchange");
        }
    }

    private static boolean isSplit(LockSettings settings) {
        return settings.getSeparator() != null && !settings.getSeparator().isEmpty();
    }

    /**
     * Returns the exception for a header that switches to or from oncePerTick. That operation needs the defaults and
     * the checks of an endpoint of its own.
     */
    public static IllegalArgumentException tickByHeader() {
        return new IllegalArgumentException("header " + RedlockConstants.OVERRIDE_OPERATION
                + " cannot switch to or from oncePerTick: set the operation in the URI");
    }

    /**
     * Refuses oncePerTick for an exchange that holds a plain lock of the same name. It would run the tick without
     * asking whether that has finished.
     */
    public static void refuseReentry(LockStepParameters call, Hold lock) {
        if (call.operation() == RedlockOperation.oncePerTick && lock.purpose().kind() != LockPurpose.Kind.TICK) {
            throw new IllegalArgumentException("the exchange holds " + SafeText.line(call.resources())
                    + " already: remove that step, because oncePerTick acquires the lock itself");
        }
    }

    /**
     * Refuses a step that would release the lock of a tick. Another member would get the lock before the tick is
     * marked, and run the tick again.
     */
    public static void refuseRelease(Hold lock) {
        if (lock.purpose().kind() == LockPurpose.Kind.TICK) {
            throw new IllegalArgumentException("the lock " + SafeText.line(lock.names())
                    + " of oncePerTick ends with its exchange, and cannot be released or handed over");
        }
    }

    public static void refuseHandover(Hold lock) {
        refuseRelease(lock);
        if (lock.purpose().kind() == LockPurpose.Kind.PERMIT) {
            throw new IllegalArgumentException("permits cannot be handed over: release " + SafeText.line(lock.names())
                    + ", and let the other process acquire a permit");
        }
    }

    public static void checkHandoverTtl(@Nullable Long millis, Redlock redlock) {
        if (millis == null) {
            return;
        }
        try {
            redlock.check(redlock.request("any").ttl(Duration.ofMillis(millis)));
        } catch (IllegalArgumentException refused) {
            String advice = millis > redlock.options().shortestMaxTtl().toMillis()
                    ? ". If the message may wait longer, receive it with operation=adoptOrAcquire."
                            + " A higher maxTtl would lengthen every takeover wait"
                    : "";
            throw new IllegalArgumentException("handoverTtl: " + refused.getMessage() + advice, refused);
        }
    }

    /**
     * Refuses a step that names only some of the resources that were locked together. They form one lease, which cannot
     * be split.
     */
    public static void refusePart(List<String> resources, Hold lock) {
        List<String> held = lock.names();
        if (!resources.containsAll(held)) {
            throw new IllegalArgumentException("the exchange has locked " + SafeText.line(held) + " together, and"
                    + " can only release them together: name them all instead of " + SafeText.line(resources)
                    + ", or acquire each in a separate step");
        }
    }

    /**
     * Refuses a lock that would end at once. A unit of work without a route belongs to one call of a ProducerTemplate,
     * whose end would release the lock.
     */
    public static void refuseScopeOfOneCall(LockSettings settings, Exchange exchange) {
        UnitOfWork work = exchange.getUnitOfWork();
        if (settings.getScope() == RedlockScope.exchange && work != null && work.getRoute() == null) {
            throw new IllegalArgumentException("outside of a route the lock would be released at the end of this call:"
                    + " set scope=manual, and release it, or acquire it in a route");
        }
        if (settings.getScope() == RedlockScope.exchange && isRecipient(settings, exchange)) {
            throw new IllegalArgumentException(
                    "a recipientList sends a copy of the exchange, at whose end the lock would be"
                            + " released at once: use toD(\"redlock:...\") instead, or shareUnitOfWork");
        }
    }

    /** Whether a recipientList sends directly to the endpoint, in a separate unit of work. */
    private static boolean isRecipient(LockSettings settings, Exchange exchange) {
        Object recipient = exchange.getProperty(ExchangePropertyKey.RECIPIENT_LIST_ENDPOINT);
        return settings instanceof Endpoint endpoint
                && endpoint.getEndpointUri().equals(recipient)
                && exchange.getProperty(ExchangePropertyKey.CORRELATION_ID) != null
                && exchange.getUnitOfWork() != null
                && exchange.getUnitOfWork().routeStackLevel() <= 1;
    }
}
