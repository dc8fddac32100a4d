package io.carillon.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import io.carillon.api.v1.AddSubscriptionRequest;
import io.carillon.api.v1.CheckAclRequest;
import io.carillon.api.v1.PublishRequest;
import io.carillon.api.v1.PutAclRequest;
import io.carillon.api.v1.PutGroupRequest;
import io.carillon.api.v1.PutUserRequest;
import io.carillon.testing.Cost;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Any URL and body either parse to an admin API request, or yield an error response. */
class RequestsFuzzTest {
    private static final Route ACL_CHECK =
            new Route(HttpMethod.GET, "acl-check", "AclService/CheckAcl", Route.Form.QUERY);

    @FuzzTest
    void anyRequest(byte[] data) throws HttpProblem {
        Cost.check(data.length, () -> read(data));
        Cost.check(data.length, () -> mapEntry(new String(data, StandardCharsets.UTF_8)));
    }

    /** Any key and value arrive unchanged, and a second entry does not replace the first. */
    private static void mapEntry(String text) throws HttpProblem {
        String query =
                "?attributes[%1$s]=%1$s&attributes[%1$sx]=y"
                        .formatted(URLEncoder.encode(text, StandardCharsets.UTF_8));
        CheckAclRequest.Builder request = CheckAclRequest.newBuilder();
        Url url = Url.of(ACL_CHECK.fixed() + query);
        JsonRequests.read(ACL_CHECK, url, EmptyHttpHeaders.INSTANCE, new byte[0], request);
        assertEquals(Map.of(text, text, text + "x", "y"), request.getAttributesMap());
    }

    private static void read(byte[] data) {
        for (Route.Form form : Route.Form.values()) {
            Route route =
                    new Route(HttpMethod.POST, "{topic}", "MessageService/Publish", form, "expiry");
            String rest =
                    form == Route.Form.BODY ? "" : new String(data, StandardCharsets.ISO_8859_1);
            read(route, rest, data, PublishRequest.newBuilder());
        }
        // A query is read only if there is no body.
        String query = "?" + new String(data, StandardCharsets.ISO_8859_1);
        read(ACL_CHECK, query, new byte[0], CheckAclRequest.newBuilder());
        // JsonBodies rewrites or checks the bodies of these requests.
        Route put = new Route(HttpMethod.PUT, "any", "AnyService/Put", Route.Form.BODY);
        read(put, "", data, PutUserRequest.newBuilder());
        read(put, "", data, PutGroupRequest.newBuilder());
        read(put, "", data, PutAclRequest.newBuilder());
        read(put, "", data, AddSubscriptionRequest.newBuilder());
    }

    private static void read(Route route, String rest, byte[] body, Message.Builder request) {
        try {
            Url url = Url.of(route.fixed() + rest);
            assertNotNull(JsonRequests.read(route, url, EmptyHttpHeaders.INSTANCE, body, request));
        } catch (HttpProblem e) {
            assertEquals(
                    400,
                    JsonParser.parseString(e.json()).getAsJsonObject().get("status").getAsInt());
        }
    }
}
