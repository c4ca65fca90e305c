// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import io.camelredlock.component.fixture.Mosquitto;
import java.util.Map;
import org.eclipse.paho.client.mqttv3.MqttException;

/** The topic "readings" of Mosquitto, with a publisher at QoS 1. */
record MqttSource(Mosquitto broker) implements Source {

    @Override
    public Map<String, String> placeholders() {
        return Map.of("broker", broker.url());
    }

    @Override
    public void send(int item) throws MqttException {
        broker.publish("readings", item);
    }

    @Override
    public void close() {
        broker.close();
    }
}
