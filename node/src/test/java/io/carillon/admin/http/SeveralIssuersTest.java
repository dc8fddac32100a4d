package io.carillon.admin.http;

import static io.carillon.mqtt.packet.ReasonCode.BAD_USER_NAME_OR_PASSWORD;
import static io.carillon.mqtt.packet.ReasonCode.SERVER_UNAVAILABLE;
import static io.carillon.mqtt.packet.ReasonCode.SUCCESS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two issuers, of which one introspects its JWTs. */
final class SeveralIssuersTest extends AccessFixture {
    @AutoClose private FakeProvider plant;
    @AutoClose private FakeProvider partner;

    @BeforeEach
    void startNode() throws Exception {
        plant = new FakeProvider();
        partner = new FakeProvider();
        start(
                "issuers.plant.issuer=" + plant.url(),
                "issuers.plant.audience=mqtt",
                "issuers.plant.introspection.clientId=carillon",
                "issuers.plant.introspection.jwts=true",
                "issuers.plant.introspection.clientSecretFile="
                        + Files.writeString(folder.resolve("secret"), "hunter2"),
                "issuers.partner.issuer=" + partner.url(),
                "issuers.partner.audience=mqtt",
                "issuers.partner.userPrefix=partner-",
                "issuers.partner.groupsClaim=groups",
                "admin.oidc.issuer=" + plant.url(),
                "admin.oidc.audience=api",
                "admin.oidc.roles=support=read");
    }

    @Test
    void eachIssuerDecidesOnlyOnItsOwnTokens() throws Exception {
        String lightweight = plant.sign(plant.claims("ann").claim("aud", null));
        String revoked = plant.sign(plant.claims("ann"));
        plant.opaque.put(lightweight, "{'active':true,'aud':'mqtt'}");
        plant.opaque.put("opaque", "{'active':true,'aud':'mqtt','sub':'ann'}");
        assertEquals(SUCCESS, login("", lightweight));
        assertEquals(SUCCESS, login("", "opaque"));
        assertEquals(SUCCESS, login("", partner.sign(partner.claims("ann"))));
        for (String token :
                List.of(
                        revoked,
                        partner.sign(plant.claims("ann")),
                        plant.sign(plant.claims("ann").issuer("other")))) {
            assertEquals(BAD_USER_NAME_OR_PASSWORD, login("", token));
        }
        assertEquals(List.of(lightweight, "opaque", revoked), plant.introspected);

        plant.down = true;
        assertEquals(SERVER_UNAVAILABLE, login("", plant.sign(plant.claims("bob"))));
        assertEquals(SUCCESS, login("", partner.sign(partner.claims("bob"))));
    }

    @Test
    void aTokenIsExplained() throws Exception {
        command("", "acl deny publish night --group day");
        String ann = partner.sign(partner.claims("ann").claim("groups", "day"));
        explain(
                0,
                "(?s)accepted.*issuers.partner.*partner-ann.*rule of day +deny publish night",
                ann,
                "--subscribe=a/#");
        explain(1, "publish night +failed +allowed +denied", ann, "--publish=night");
        explain(
                1,
                "audience +failed +mqtt +shop",
                partner.sign(partner.claims("ann").audience("shop")),
                "--client=c");
        explain(
                1,
                "issuer +failed +http.* other",
                partner.sign(partner.claims("ann").issuer("other")),
                "--client=c");
        explain(
                0,
                "role +read",
                plant.sign(plant.claims("ann").audience("api").claim("groups", "support")),
                "--admin");
        command("revoked", "user revoke partner-ann");
        explain(1, "rejected: user partner-ann is revoked", ann, "--listener=tcp");
        plant.clientError = "hunter2 has expired";
        explain(1, "invalid_client: \\*+ has expired", "opaque", "--client=c");
    }

    private void explain(int exit, String pattern, String token, String option) throws IOException {
        ctl.expect(
                exit,
                pattern,
                "token",
                "explain",
                Files.writeString(folder.resolve("token"), token + "\n").toString(),
                option);
    }
}
