// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import org.apache.camel.builder.RouteBuilder;

/** Stores the readings of an MQTT topic on the leader of "meters". */
public class ReadingsRoute extends RouteBuilder {

    @Override
    public void configure() {
        from("master:meters:paho-mqtt5:readings?brokerUrl={{broker}}&clientId=billing&cleanStart=false&qos=1"
                        + "&sessionExpiryInterval=86400&manualAcksEnabled=true")
                .to("bean:check")
                .to("bean:store");
    }
}
