// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.booking;

import static java.net.http.HttpRequest.BodyPublishers.noBody;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.ObjectMapper;

/** Two instances share a Redis and a database, and clients call them over HTTP. */
@Tag("slow")
@Tag("scenario")
@ExtendWith(OutputCaptureExtension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BookingIT {

    private final RedisNodes redis = RedisNodes.start(1);
    private final List<ConfigurableApplicationContext> instances = List.of(start(), start());
    private final HttpClient http = HttpClient.newHttpClient();
    private final ExecutorService clients = Executors.newFixedThreadPool(24);

    private ConfigurableApplicationContext start() {
        return SpringApplication.run(
                BookingApplication.class, "--server.port=0", "--camel.cluster.redlock.nodes=" + redis.addresses());
    }

    @AfterAll
    void stop() {
        clients.shutdownNow();
        instances.forEach(ConfigurableApplicationContext::close);
        redis.close();
    }

    @Test
    void concurrentClientsGetEachSeatExactlyOnce(CapturedOutput log) throws Exception {
        int concert = newConcert(200);
        List<Callable<HttpResponse<String>>> bookings = IntStream.range(0, 220)
                .<Callable<HttpResponse<String>>>mapToObj(client -> () -> bookPatiently(client % 2, concert))
                .toList();

        List<Integer> seats = new ArrayList<>();
        for (Future<HttpResponse<String>> answer : clients.invokeAll(bookings)) {
            assertThat(answer.get().statusCode()).isIn(201, 410);
            if (answer.get().statusCode() == 201) {
                seats.add(field(answer.get(), "seat"));
            }
        }

        assertThat(seats).hasSize(200).doesNotHaveDuplicates();
        assertThat(booked(concert)).isEqualTo(200);
        assertThat(log).doesNotContain("@WithLock");
    }

    @Test
    void aTakenLockAnswers409AndAnUnknownConcert404() throws Exception {
        int concert = newConcert(1);
        Redlock other = instances.get(1).getBean(Redlock.class);
        try (Lease held = other.acquire(other.request("concert-" + concert).autoExtend(true))
                .orElseThrow()) {
            assertThat(book(0, concert).statusCode()).isEqualTo(409);
        }
        assertThat(booked(concert)).isZero();
        assertThat(book(0, -1).statusCode()).isEqualTo(404);
    }

    @Test
    void anOutageAnswers503AndBookingsGoOnSoonAfterIt() throws Exception {
        int concert = newConcert(1);
        assertThat(bookPatiently(0, newConcert(1)).statusCode()).isEqualTo(201);

        redis.get(0).kill();
        assertThat(retryAfter(book(0, concert))).isEqualTo(5);

        redis.get(0).restartEmpty();
        await().atMost(Duration.ofSeconds(15)) // A takeover wait would last 20 s.
                .until(() -> book(0, concert).statusCode() == 201);
        assertThat(booked(concert)).isOne();
    }

    @Test
    @Order(Integer.MAX_VALUE) // It leaves a takeover wait behind.
    void theWaitForAMemberThatHasVanishedAnswers503WithRetryAfter() throws Exception {
        int concert = newConcert(1);
        assertThat(bookPatiently(0, newConcert(1)).statusCode()).isEqualTo(201);
        try (Redlock vanishing = JedisRedlock.connect(
                JedisOptions.builder()
                        .nodes(redis.addresses())
                        .keyPrefix("redlock-booking:")
                        .build(),
                RedlockOptions.builder().build())) {
            vanishing
                    .acquire(vanishing.request("proof").timeout(Duration.ofMinutes(1)))
                    .orElseThrow()
                    .close();
            redis.get(0).kill(); // The member cannot sign off.
        }

        redis.get(0).restartEmpty();

        // The roll call may end at any moment, so the answer names a shorter time than the 5 s of an outage.
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(retryAfter(book(0, concert))).isBetween(1L, 4L));
        assertThat(booked(concert)).isZero();
    }

    private static long retryAfter(HttpResponse<String> answer) {
        assertThat(answer.statusCode()).isEqualTo(503);
        return answer.headers().firstValueAsLong("Retry-After").orElseThrow();
    }

    /** Tries again after a 409, as the answer advises. */
    private HttpResponse<String> bookPatiently(int instance, int concert) throws IOException, InterruptedException {
        HttpResponse<String> answer;
        do {
            answer = book(instance, concert);
        } while (answer.statusCode() == 409);
        return answer;
    }

    private HttpResponse<String> book(int instance, int concert) throws IOException, InterruptedException {
        return send(instance, "POST", "/concerts/" + concert + "/bookings");
    }

    private int newConcert(int seats) throws IOException, InterruptedException {
        return field(send(0, "POST", "/concerts?seats=" + seats), "id");
    }

    private int booked(int concert) throws IOException, InterruptedException {
        return field(send(1, "GET", "/concerts/" + concert), "booked");
    }

    private HttpResponse<String> send(int instance, String method, String path)
            throws IOException, InterruptedException {
        String port = instances.get(instance).getEnvironment().getRequiredProperty("local.server.port");
        URI uri = URI.create("http://127.0.0.1:" + port + path);
        return http.send(
                HttpRequest.newBuilder(uri).method(method, noBody()).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static int field(HttpResponse<String> answer, String name) throws IOException {
        return new ObjectMapper().readTree(answer.body()).required(name).asInt();
    }
}
