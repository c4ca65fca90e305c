// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import org.apache.camel.builder.RouteBuilder;

/** Stores the readings of an MQTT 3 topic on the leader of "meters". */
public class Mqtt3ReadingsRoute extends RouteBuilder {

    @Override
    public void configure() {
        onException(Exception.class).useOriginalMessage().to("file:{{rejected}}");

        from("master:meters:paho:readings?brokerUrl={{broker}}&clientId=billing&cleanSession=false&qos=1")
                .routeId("readings")
                .to("bean:check")
                .to("bean:store");
    }
}
