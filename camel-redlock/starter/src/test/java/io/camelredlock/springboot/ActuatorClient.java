// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import org.apache.camel.util.json.JsonObject;
import org.apache.camel.util.json.Jsoner;
import org.springframework.context.ApplicationContext;

/** Calls the endpoint {@code redlock} of an application, as an operator does. */
record ActuatorClient(String port, String root, Map<String, String> headers) {

    ActuatorClient(String port) {
        this(port, "/actuator/redlock", Map.of());
    }

    ActuatorClient(ApplicationContext application) {
        this(application.getEnvironment().getRequiredProperty("local.server.port"));
    }

    record Reply(int status, String contentType, String body) {
        JsonObject json() {
            return Jsoner.deserialize(body, new JsonObject());
        }
    }

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    ActuatorClient at(String otherRoot) {
        return new ActuatorClient(port, otherRoot, headers);
    }

    ActuatorClient as(String user, String password) {
        String login = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
        return new ActuatorClient(port, root, Map.of("Authorization", "Basic " + login));
    }

    Reply get(String path) throws IOException, InterruptedException {
        return send(request(path));
    }

    JsonObject holder(String lock) throws IOException, InterruptedException {
        return get("/holder?name=" + URLEncoder.encode(lock, StandardCharsets.UTF_8))
                .json();
    }

    Reply post(String path, Map<String, String> body) throws IOException, InterruptedException {
        return send(request(path)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(new JsonObject(body).toJson())));
    }

    /** The overview of the only cluster service. */
    JsonObject service() throws IOException, InterruptedException {
        return first(get("").json(), "services");
    }

    JsonObject namespace() throws IOException, InterruptedException {
        return first(service(), "namespaces");
    }

    /** Empty if the list is. */
    static JsonObject first(JsonObject parent, String list) {
        return parent.getCollection(list).stream()
                .map(JsonObject.class::cast)
                .findFirst()
                .orElseGet(JsonObject::new);
    }

    HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + root + path));
        headers.forEach(request::header);
        return request;
    }

    Reply send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return new Reply(
                response.statusCode(),
                response.headers().firstValue("Content-Type").orElse(""),
                response.body());
    }
}
