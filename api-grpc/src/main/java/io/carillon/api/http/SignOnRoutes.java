package io.carillon.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import io.carillon.api.Refused;
import io.carillon.api.access.IdentityProvider;
import io.carillon.api.access.SignOnService;
import io.carillon.api.web.Responses;
import io.grpc.Status;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.util.Map;

/** The console's single sign-on routes. They need no credentials and are not part of the API. */
record SignOnRoutes(SignOnService service) {
    static final String PREFIX = "/sso/";
    private static final int BODY_BYTES_MAX = 16 << 10;

    void serve(Exchange exchange, String path, String address) throws IOException, HttpProblem {
        Origins.check(exchange.request().headers());
        String route = exchange.request().method() + " " + path;
        JsonObject json = new JsonObject();
        try {
            switch (route) {
                case "POST /sso/status" -> json.addProperty("enabled", service.isEnabled());
                case "POST /sso/begin" -> {
                    IdentityProvider.Redirect redirect = service.begin();
                    json.addProperty("url", redirect.url().toString());
                    json.addProperty("state", redirect.state());
                    json.addProperty("verifier", redirect.verifier());
                }
                case "POST /sso/finish" -> {
                    byte[] body = exchange.body(BODY_BYTES_MAX, _ -> {});
                    Url form = Url.of("?" + Url.utf8(body, "the body"));
                    json.addProperty(
                            "token",
                            service.finish(field(form, "code"), field(form, "verifier"), address));
                }
                default ->
                        throw new HttpProblem(
                                Status.Code.NOT_FOUND,
                                "no route for "
                                        + route
                                        + "; admin.oidc.redirectUrl must be the console's own URL");
            }
        } catch (Refused e) {
            throw new HttpProblem(
                    Status.fromCodeValue(e.code().getNumber()).getCode(), e.getMessage());
        }
        exchange.answer(
                Responses.of(
                        HttpResponseStatus.OK, Responses.JSON, json.toString().getBytes(UTF_8)));
    }

    private static String field(Url form, String name) throws HttpProblem {
        return form.query().stream()
                .filter(each -> each.getKey().equals(name))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseThrow(
                        () -> HttpProblem.invalid("the form has no " + name + "; sign in again"));
    }
}
