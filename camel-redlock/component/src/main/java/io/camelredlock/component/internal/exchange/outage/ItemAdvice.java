// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.outage;

import io.camelredlock.component.internal.exchange.guards.ParkedFileGuard;
import io.camelredlock.component.internal.exchange.source.ItemShare;
import io.camelredlock.component.internal.exchange.source.LockFailures;
import io.camelredlock.component.internal.exchange.source.SourceRoute;
import io.camelredlock.component.internal.support.camel.ErrorHandlerDetection;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.camel.Exchange;
import org.apache.camel.spi.CamelInternalProcessorAdvice;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stands between a consumer and its route. It gives each item its {@link ItemShare}, and fails a noted item as it
 * returns, whatever the route has made of the failure. {@link GiveBack} describes the whole mechanism. Thread-safe.
 *
 * @param sources gives the present state of the route, which a restart replaces
 * @param givenBack the files that wait for each {@code SharedDoneFile}
 */
record ItemAdvice(Supplier<@Nullable SourceRoute> sources, Map<String, Set<String>> givenBack)
        implements CamelInternalProcessorAdvice<ItemShare> {

    private static final Logger LOG = LoggerFactory.getLogger(ItemAdvice.class);

    @Override
    public @Nullable ItemShare before(Exchange item) {
        SourceRoute source = sources.get();
        if (source == null || !source.isWatched()) {
            return null;
        }
        if (source.outlook.consumer().has(Trait.PARKS_FILES)) {
            ParkedFileGuard.guardFilesOf(item, givenBack);
        }
        return source.givesBack() ? source.origins.beginItem(item) : null;
    }

    @Override
    public void after(Exchange item, @Nullable ItemShare share) {
        Exception noted = share == null ? null : share.close();
        if (noted == null) {
            return;
        }
        LOG.warn(
                "Route '{}' gives exchange {} back to its source: {}",
                item.getFromRouteId(),
                item.getExchangeId(),
                noted.getMessage());
        ErrorHandlerDetection.forgetHandled(item);
        if (LockFailures.in(item.getException()) == null) { // the source would park the item for another exception
            Optional.ofNullable(item.getException()).ifPresent(noted::addSuppressed);
            item.setException(noted);
        }
    }
}
