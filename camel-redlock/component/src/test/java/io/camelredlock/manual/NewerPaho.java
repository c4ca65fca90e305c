// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Map;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.component.paho.PahoConsumer;
import org.apache.camel.component.paho.mqtt5.PahoMqtt5Consumer;
import org.eclipse.paho.client.mqttv3.MqttClient;
import org.eclipse.paho.mqttv5.common.MqttException;
import org.eclipse.paho.mqttv5.common.MqttMessage;

/**
 * Imitates one rule of the MQTT 5 consumer in Camel's newest source: after its stop, it acknowledges and drops whatever
 * a client that it was given still receives. The consumer for MQTT 3 gets the same rule, in case Camel follows suit
 * there.
 */
public final class NewerPaho {

    private NewerPaho() {}

    /** Compiles the guide's components on top of the imitations. Their classes are in the unnamed package. */
    static URLClassLoader compileGuideInto(Path folder) throws IOException {
        return Javac.compile(
                folder,
                Map.of(
                        "Mqtt5Subscriber", onTopOf(Consumer5.class, Mqtt5Subscriber.class),
                        "Mqtt3Subscriber", onTopOf(Consumer3.class, Mqtt3Subscriber.class)));
    }

    private static String onTopOf(Class<?> imitation, Class<?> component) {
        String path =
                "camel-redlock/component/src/test/java/" + component.getName().replace('.', '/') + ".java";
        return Repository.read(Repository.ROOT.resolve(path))
                .replaceFirst("package .*", "")
                .replaceFirst("(?<=class Subscription extends )\\w+", imitation.getCanonicalName());
    }

    private static Exchange dropped(Exchange exchange) {
        exchange.setRouteStop(true);
        return exchange;
    }

    /** The imitation for MQTT 5. */
    public static class Consumer5 extends PahoMqtt5Consumer {

        private volatile org.eclipse.paho.mqttv5.client.MqttClient left;

        public Consumer5(Endpoint endpoint, Processor steps) {
            super(endpoint, steps);
        }

        @Override
        protected void doStart() throws Exception {
            left = null;
            super.doStart();
        }

        @Override
        protected void doStop() throws Exception {
            left = getClient();
            super.doStop();
        }

        @Override
        public Exchange createExchange(MqttMessage message, String topic) {
            if (left == null) {
                return super.createExchange(message, topic);
            }
            try {
                left.messageArrivedComplete(message.getId(), message.getQos());
            } catch (MqttException closed) {
                handleException(closed);
            }
            return dropped(createExchange(true));
        }
    }

    /** The imitation for MQTT 3. */
    public static class Consumer3 extends PahoConsumer {

        public Consumer3(Endpoint endpoint, Processor steps) {
            super(endpoint, steps);
        }

        @Override
        protected void doStop() throws Exception {
            MqttClient left = getClient();
            if (left != null) {
                left.setManualAcks(false); // Paho then acknowledges what no callback takes
                left.setCallback(null);
            }
            super.doStop();
        }
    }
}
