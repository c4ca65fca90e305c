// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import io.camelredlock.component.fixture.Mosquitto;
import io.camelredlock.component.fixture.TestMember;
import org.apache.camel.CamelContext;
import org.apache.camel.Component;
import org.apache.camel.spi.Registry;

/** The two MQTT subscribers of the manual. Their routes need the beans "check" and "store". */
public enum MqttSample {
    MQTT_5,
    MQTT_3;

    private static final int CONNECTION_SECONDS = 3;

    public TestMember addTo(TestMember member, Mosquitto broker) throws Exception {
        CamelContext context = member.context;
        context.getPropertiesComponent().addInitialProperty("broker", broker.url());
        if (this == MQTT_5) {
            context.getRegistry().bind("paho-mqtt5", new Mqtt5Subscriber());
            return member.route(new ReadingsRoute());
        }
        context.getPropertiesComponent()
                .addInitialProperty(
                        "rejected", broker.folder().resolve("rejected").toString());
        context.getRegistry().bind("paho", new Mqtt3Subscriber());
        return member.route(new Mqtt3ReadingsRoute());
    }

    /** Call this before {@link #addTo}, whose component then stays unused. */
    void useComponentOf(ClassLoader loader, TestMember member) throws ReflectiveOperationException {
        Class<?> component = loader.loadClass(this == MQTT_5 ? "Mqtt5Subscriber" : "Mqtt3Subscriber");
        member.context.addComponent(this == MQTT_5 ? "paho-mqtt5" : "paho", (Component)
                component.getConstructor().newInstance());
    }

    /**
     * Sets {@code serverURIs} on the component that {@link #addTo} has added, and shortens its wait for each of them.
     */
    void useBrokers(TestMember member, String urls) {
        Registry beans = member.context.getRegistry();
        if (this == MQTT_5) {
            var settings = beans.findSingleByType(Mqtt5Subscriber.class).getConfiguration();
            settings.setServerURIs(urls);
            settings.setConnectionTimeout(CONNECTION_SECONDS);
        } else {
            var settings = beans.findSingleByType(Mqtt3Subscriber.class).getConfiguration();
            settings.setServerURIs(urls);
            settings.setConnectionTimeout(CONNECTION_SECONDS);
        }
    }
}
