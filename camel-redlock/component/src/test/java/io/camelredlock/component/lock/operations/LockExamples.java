// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockPolicy;
import org.apache.camel.builder.RouteBuilder;

/** The manual's Java routes, by name. The manual shows the code between the tags. */
enum LockExamples {
    key(new RouteBuilder() {
        @Override
        public void configure() {
            from("direct:orders")
                    .to("redlock:orders?lockName=order-${header.orderId}")
                    .to("bean:work");
        }
    }),
    choose(new RouteBuilder() {
        @Override
        public void configure() {
            from("direct:report")
                    .to("redlock:report?operation=tryAcquire&failIfNotAcquired=false&maxHold=30m")
                    .choice()
                    .when(header(RedlockConstants.ACQUIRED))
                    .to("bean:work")
                    .otherwise()
                    .log("somebody else writes the report");
        }
    }),
    several(new RouteBuilder() {
        @Override
        public void configure() {
            from("direct:transfer")
                    .to("redlock:accounts?lockName=${header.from}|${header.to}&separator=|")
                    .to("bean:work");
        }
    }),
    block(new RouteBuilder() {
        @Override
        public void configure() {
            RedlockPolicy perArticle = new RedlockPolicy();
            perArticle.setResource("article-${header.article}");
            perArticle.setTimeout(5_000L);

            from("direct:stock").policy(perArticle).to("bean:work").end().log("not locked any more");
        }
    }),
    tick(new RouteBuilder() {
        @Override
        public void configure() {
            from("quartz:report?cron=0+0+2+*+*+?")
                    .to("redlock:report?operation=oncePerTick")
                    .to("bean:work");
        }
    }),
    permits(new RouteBuilder() {
        @Override
        public void configure() {
            from("direct:call").to("redlock:partner?permits=5").to("bean:work");
        }
    }),
    pass(new RouteBuilder() {
        @Override
        public void configure() {
            from("direct:begin")
                    .to("redlock:cases?lockName=case-${header.case}&scope=manual&maxHold=1h")
                    .wireTap("direct:finish");

            from("direct:finish").to("bean:work").to("redlock:cases?lockName=case-${header.case}&operation=release");
        }
    }),
    queue(new RouteBuilder() {
        @Override
        public void configure() {
            from("direct:sell")
                    .to("redlock:orders?lockName=order-${header.orderId}")
                    .to("seda:ship?waitForTaskToComplete=Never");

            from("seda:ship")
                    .onException(Exception.class)
                    .useOriginalMessage()
                    .convertBodyTo(String.class)
                    .to("file:{{rejected}}?fileName=${exchangeId}")
                    .end()
                    .to("bean:work");
        }
    }),
    handover(new RouteBuilder() {
        @Override
        public void configure() {
            from("direct:pick")
                    .to("redlock:parcels?lockName=parcel-${header.parcel}")
                    .to("bean:work")
                    .to("redlock:parcels?lockName=parcel-${header.parcel}&operation=handover")
                    .to("jms:pack");

            from("jms:pack?transacted=true&lazyCreateTransactionManager=false")
                    .to("redlock:parcels?lockName=parcel-${header.parcel}&operation=adoptOrAcquire")
                    .filter(simple("${header.CamelRedlockAdopted} == true || ${bean:parcels.isUnpacked} == true"))
                    .to("bean:work");
        }
    }),
    headers(new RouteBuilder() {
        @Override
        public void configure() {
            from("direct:headers")
                    .setHeader(RedlockConstants.OVERRIDE_RESOURCE, body())
                    .setHeader(RedlockConstants.OVERRIDE_TIMEOUT, constant("2s"))
                    .to("redlock:any")
                    .to("bean:work");
        }
    }),
    events(new RouteBuilder() {
        @Override
        public void configure() {
            from("redlock:orders").log("${body}: ${header.CamelRedlockMember}").to("bean:work");
        }
    });

    @SuppressWarnings("ImmutableEnumChecker") // only one test runs each example
    private final RouteBuilder routes;

    LockExamples(RouteBuilder routes) {
        this.routes = routes;
    }

    RouteBuilder routes() {
        return routes;
    }
}
