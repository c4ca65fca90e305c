// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.handovers;

import static io.camelredlock.core.harness.Patience.PATIENCE;

import io.camelredlock.component.handovers.Partner.Act;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.apache.camel.Consumer;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.Producer;
import org.apache.camel.Suspendable;
import org.apache.camel.support.DefaultComponent;
import org.apache.camel.support.DefaultConsumer;
import org.apache.camel.support.DefaultEndpoint;
import org.apache.camel.support.ScheduledPollConsumer;
import org.apache.camel.support.service.ServiceHelper;

/** The consumers that {@link Input} describes. Each is connected to the partner from its start to its stop. */
final class PartnerEndpoint extends DefaultEndpoint {

    private final Partner partner;
    private final String member;
    private final ItemReader reader;
    private final BiFunction<PartnerEndpoint, Processor, Consumer> consumers;

    private PartnerEndpoint(
            String uri,
            DefaultComponent component,
            Partner partner,
            BiFunction<PartnerEndpoint, Processor, Consumer> consumers) {
        super(uri, component);
        this.partner = partner;
        this.member = component.getCamelContext().getName();
        this.reader = new ItemReader(partner, member);
        this.consumers = consumers;
    }

    static Source source(Partner partner, BiFunction<PartnerEndpoint, Processor, Consumer> consumers) {
        return (member, from) -> {
            member.addComponent("partner", new DefaultComponent() {
                @Override
                protected Endpoint createEndpoint(String uri, String path, Map<String, Object> options) {
                    return new PartnerEndpoint(uri, this, partner, consumers);
                }
            });
            return from.apply("partner:items");
        };
    }

    @Override
    public Consumer createConsumer(Processor route) {
        return consumers.apply(this, route);
    }

    @Override
    public Producer createProducer() {
        throw new UnsupportedOperationException("The partner only hands out items");
    }

    private boolean deliverWithoutWaiting(DefaultConsumer consumer) {
        Exchange exchange = createExchange();
        boolean hasItem = reader.readInto(exchange);
        if (hasItem) {
            consumer.getAsyncProcessor().process(exchange, sameThread -> {});
        }
        return hasItem;
    }

    /** Reads an item, waits for its exchange, and returns whether that has succeeded. */
    private boolean deliver(DefaultConsumer consumer, int item) {
        partner.perform(member, Act.READ, item);
        Exchange exchange = consumer.createExchange(false);
        exchange.getMessage().setBody(String.valueOf(item));
        return !consumer.getAsyncProcessor().processAsync(exchange).join().isFailed();
    }

    class Polling extends ScheduledPollConsumer {

        Polling(Processor route) {
            super(PartnerEndpoint.this, route);
            setInitialDelay(0);
            setDelay(100);
        }

        @Override
        protected void doStart() throws Exception {
            partner.perform(member, Act.OPEN);
            super.doStart();
        }

        @Override
        protected int poll() {
            return deliverWithoutWaiting(this) ? 1 : 0;
        }

        @Override
        protected void doStop() throws Exception {
            super.doStop();
            partner.perform(member, Act.CLOSE);
        }
    }

    final class AcknowledgingPoll extends Polling {
        AcknowledgingPoll(Processor route) {
            super(route);
        }

        @Override
        protected int poll() {
            int item = partner.position();
            if (!partner.has(item) || !deliver(this, item)) {
                return 0;
            }
            partner.perform(member, Act.ACKNOWLEDGE, item);
            if (!isStoppingOrStopped()) {
                partner.advanceTo(item + 1);
            }
            return 1;
        }
    }

    final class Listening extends DefaultConsumer implements Suspendable {

        private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        private final AtomicInteger position = new AtomicInteger();

        Listening(Processor route) {
            super(PartnerEndpoint.this, route);
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // it runs until the stop
        protected void doStart() throws Exception {
            super.doStart();
            position.set(partner.position());
            partner.perform(member, Act.OPEN);
            thread.scheduleWithFixedDelay(this::receive, 0, 100, TimeUnit.MILLISECONDS);
        }

        private void receive() {
            int item = position.get();
            if (isStarted() && partner.has(item) && deliver(this, item)) {
                partner.perform(member, Act.ACKNOWLEDGE, item);
                position.incrementAndGet();
            }
        }

        @Override
        protected void doStop() throws Exception {
            thread.shutdown();
            thread.awaitTermination(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            partner.perform(member, Act.SAVE_POSITION, position.get());
            partner.advanceTo(position.get());
            partner.perform(member, Act.CLOSE);
            super.doStop();
        }
    }

    final class NeverRedelivering extends NotSuspendable {
        NeverRedelivering(Processor route) {
            super(route);
        }

        @Override
        void receive() {
            int item = partner.position();
            if (isStarted() && partner.has(item) && partner.advanceTo(item + 1) && deliver(this, item)) {
                partner.perform(member, Act.ACKNOWLEDGE, item);
            }
        }

        @Override
        protected void doStop() throws Exception {
            ServiceHelper.stopService(getProcessor());
            thread.shutdown();
            thread.awaitTermination(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            super.doStop();
        }
    }

    class NotSuspendable extends DefaultConsumer {

        /** A move for balance needs a moment without an exchange. */
        private static final int PAUSE_MILLIS = 500;

        final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

        NotSuspendable(Processor route) {
            super(PartnerEndpoint.this, route);
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // it runs until the stop
        protected void doStart() throws Exception {
            super.doStart();
            partner.perform(member, Act.OPEN);
            thread.scheduleWithFixedDelay(this::receive, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }

        void receive() {
            deliverWithoutWaiting(this);
        }

        @Override
        protected void doStop() throws Exception {
            thread.shutdown();
            partner.perform(member, Act.CLOSE);
            super.doStop();
        }
    }
}
