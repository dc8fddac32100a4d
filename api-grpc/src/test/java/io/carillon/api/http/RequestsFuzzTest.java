package io.carillon.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.gson.JsonParser;
import io.carillon.api.v1.PublishRequest;
import io.carillon.testing.Cost;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.charset.StandardCharsets;

/** Whatever a URL and a body are: a request of the admin API, or a problem. */
class RequestsFuzzTest {

    @FuzzTest
    void anyRequest(byte[] data) {
        Cost.check(data.length, () -> read(data));
    }

    private static void read(byte[] data) {
        for (Route.Form form : Route.Form.values()) {
            Route route =
                    new Route(HttpMethod.POST, "{topic}", "MessageService/Publish", form, "expiry");
            try {
                Url url =
                        Url.of(
                                route.fixed()
                                        + (route.form() == Route.Form.BODY
                                                ? ""
                                                : new String(data, StandardCharsets.ISO_8859_1)));
                assertNotNull(
                        Requests.read(
                                route,
                                url,
                                EmptyHttpHeaders.INSTANCE,
                                data,
                                PublishRequest.newBuilder()));
            } catch (Problem e) {
                assertEquals(
                        400,
                        JsonParser.parseString(e.json())
                                .getAsJsonObject()
                                .get("status")
                                .getAsInt());
            }
        }
    }
}
