// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.camel.Consumer;
import org.apache.camel.Endpoint;
import org.apache.camel.Processor;
import org.apache.camel.component.paho.mqtt5.PahoMqtt5Component;
import org.apache.camel.component.paho.mqtt5.PahoMqtt5Consumer;
import org.apache.camel.component.paho.mqtt5.PahoMqtt5Endpoint;
import org.apache.camel.spi.annotations.Component;
import org.apache.camel.support.service.ServiceHelper;
import org.eclipse.paho.mqttv5.client.IMqttToken;
import org.eclipse.paho.mqttv5.client.MqttClient;
import org.eclipse.paho.mqttv5.client.MqttConnectionOptions;
import org.eclipse.paho.mqttv5.client.persist.MemoryPersistence;
import org.eclipse.paho.mqttv5.common.MqttException;

/** Camel's paho-mqtt5:, but a consumer connects only after it has set its callback. */
@Component("paho-mqtt5")
public class Mqtt5Subscriber extends PahoMqtt5Component {

    @Override
    protected Endpoint createEndpoint(String uri, String topic, Map<String, Object> options) throws Exception {
        AtomicInteger attempts = new AtomicInteger(); // since the last connection
        Endpoint endpoint =
                new PahoMqtt5Endpoint(uri, topic, this, getConfiguration().copy()) {
                    @Override
                    public Consumer createConsumer(Processor steps) throws Exception {
                        Consumer consumer = new Subscription(this, steps, attempts, createMqttConnectionOptions());
                        configureConsumer(consumer);
                        return consumer;
                    }
                };
        setProperties(endpoint, options);
        return endpoint;
    }

    private static class Subscription extends PahoMqtt5Consumer {

        private final AtomicInteger attempts;
        private final MqttConnectionOptions options;
        private ScheduledExecutorService watch;

        Subscription(Endpoint endpoint, Processor steps, AtomicInteger attempts, MqttConnectionOptions options) {
            super(endpoint, steps);
            this.attempts = attempts;
            this.options = options;
            options.setAutomaticReconnect(false); // Paho would also reconnect on a follower
        }

        @Override
        protected void doStart() throws Exception {
            subscribeAnew();
            watch = Executors.newSingleThreadScheduledExecutor();
            var _ = watch.scheduleWithFixedDelay(this::reconnect, 5, 5, TimeUnit.SECONDS);
        }

        private void subscribeAnew() throws Exception {
            var settings = getEndpoint().getConfiguration();
            if (settings.getServerURIs() != null) { // one at a time, or Paho would go on after the time-out
                String[] brokers = settings.getServerURIs().split(",", -1);
                options.setServerURIs(new String[] {brokers[attempts.getAndIncrement() % brokers.length]});
            }
            setClient(new MqttClient(settings.getBrokerUrl(), settings.getClientId(), new MemoryPersistence()) {
                @Override
                public IMqttToken subscribe(String topic, int qos) throws MqttException {
                    setManualAcks(settings.isManualAcksEnabled());
                    try {
                        aClient.connect(options).waitForCompletion(options.getConnectionTimeout() * 1000L);
                    } catch (MqttException failed) {
                        disconnectForcibly(0, 0, false);
                        throw failed;
                    }
                    return aClient.subscribe(topic, qos); // does not wait behind the backlog
                }
            });
            super.doStart(); // sets the callback, and then subscribes
            attempts.set(0);
        }

        private void reconnect() {
            lock.lock();
            try {
                if (isStarted() && !getClient().isConnected()) {
                    subscribeAnew();
                }
            } catch (Exception failed) {
                handleException("Cannot reconnect to the broker", failed);
            } finally {
                lock.unlock();
            }
        }

        @Override
        protected void doStop() throws Exception {
            if (watch != null) {
                watch.shutdown();
            }
            MqttClient client = getClient();
            try {
                ServiceHelper.stopService(getProcessor()); // first, because the disconnect waits for the steps
                if (client != null && client.isConnected()) {
                    client.disconnect();
                }
            } finally {
                super.doStop(); // last, or a newer Camel acknowledges and drops what has arrived
                setClient(client); // running exchanges acknowledge through it
            }
        }
    }
}
