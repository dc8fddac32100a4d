package io.carillon.admin.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jwt.JWTClaimsSet;
import io.carillon.api.Refused;
import io.carillon.api.access.Caller;
import io.carillon.api.access.Role;
import io.carillon.auth.jwt.TokenVerifier;
import io.carillon.auth.oidc.AdminProvider;
import io.carillon.config.Configs;
import io.carillon.config.auth.OidcConfig;
import io.carillon.testing.TokenIssuer;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The claims of a sign-on and their rechecks, on the test's clock. */
final class SignOnClaimsTest {
    @AutoClose private FakeProvider provider;
    @AutoClose private TokenVerifier verifier;
    @AutoClose private AdminProvider admins;
    private volatile Instant now = Instant.now();

    private void start(String settings) throws Exception {
        provider = new FakeProvider();
        provider.userInfo = "{'sub':'id-7'}";
        OidcConfig config =
                Configs.read(
                                "admin: {oidc: {" + settings + "}}",
                                "admin.oidc.issuer=" + provider.url(),
                                "admin.oidc.clientId=console",
                                "admin.oidc.redirectUrl=http://127.0.0.1/",
                                "admin.oidc.roles=chief=admin,support=read")
                        .admin()
                        .oidc()
                        .orElseThrow();
        verifier = new TokenVerifier(config.tokens(), () -> now, Optional.empty(), () -> {});
        admins = new AdminProvider(config, verifier, (user, _) -> user.equals("banned"), () -> now);
    }

    private void issue(Map<String, Object> claims, String nonce) {
        JWTClaimsSet.Builder token =
                provider.claims("id-7")
                        .audience("console")
                        .issueTime(Date.from(Instant.now()))
                        .claim("nonce", nonce);
        claims.forEach(token::claim);
        provider.idToken = provider.sign(token);
    }

    private Caller signOn(Map<String, Object> claims) throws Refused {
        var begun = admins.beginSignOn();
        issue(claims, begun.url().toString().replaceFirst(".*nonce=(\\w+).*", "$1"));
        return admins.finishSignOn("code", begun.verifier(), "test").caller();
    }

    private Role roleAfter(int seconds, Caller caller) throws Refused {
        now = now.plusSeconds(seconds);
        return caller.credentials().currentRole();
    }

    private static void assertRejected(String cause, Executable action) {
        String message = assertThrows(Refused.class, action).getMessage();
        assertTrue(message.contains(cause), message);
    }

    @Test
    void anUnverifiedAddressGivesNoRoleFromEitherSource() throws Exception {
        start("rolesClaim: email");
        assertEquals(Role.ADMIN, signOn(Map.of("email", "chief")).role());
        provider.userInfo = "{'sub':'id-7','email':'other','email_verified':true}";
        for (Object flag : List.of(false, "false", 0, List.of(true), "")) {
            assertRejected(
                    "admin.oidc.ignoredClaims",
                    () -> signOn(Map.of("email", "chief", "email_verified", flag)));
        }
        provider.userInfo = "{'sub':'id-7','email':'chief','email_verified':false}";
        assertRejected("not verified", () -> signOn(Map.of("email", "chief")));
        assertRejected("not verified", () -> signOn(Map.of("email_verified", true)));
    }

    @Test
    void anUnverifiedAddressNamesNobodyButItsBanApplies() throws Exception {
        start("");
        assertEquals(
                "sso:id-7",
                signOn(Map.of("groups", "chief", "email", "ann", "email_verified", false)).name());
        assertRejected(
                "revoked",
                () ->
                        signOn(
                                Map.of(
                                        "groups",
                                        "chief",
                                        "email",
                                        "banned",
                                        "email_verified",
                                        false)));
    }

    @Test
    void requirementsAndRestrictionsApply() throws Exception {
        start("requiredClaims: hd=plant, rolesSeparator: comma");
        assertEquals(Role.ADMIN, signOn(Map.of("groups", "a,chief", "hd", "plant")).role());
        assertRejected("requiredClaims", () -> signOn(Map.of("groups", "chief")));
        assertRejected("azp", () -> signOn(Map.of("azp", "other")));
        assertRejected("before use", () -> signOn(Map.of("nbf", now.getEpochSecond() + 600)));
    }

    @Test
    void theRoleFollowsRefreshedIdTokens() throws Exception {
        start("");
        provider.issuesRefreshTokens = true;
        Caller ann = signOn(Map.of("groups", "chief"));
        issue(Map.of("groups", "support"), null);
        assertEquals(Role.ADMIN, roleAfter(29, ann));
        assertEquals(Role.READ, roleAfter(1, ann));
        assertEquals(Role.READ, roleAfter(7_200, ann));
        issue(Map.of(), null);
        assertRejected("has no role", () -> roleAfter(30, ann));
    }

    @Test
    void withoutARefreshTokenTheRoleFollowsUserInfo() throws Exception {
        start("");
        Caller ann = signOn(Map.of("groups", "chief"));
        assertEquals(Role.ADMIN, roleAfter(30, ann));
        provider.userInfo = "{'sub':'id-7','groups':['support']}";
        assertEquals(Role.READ, roleAfter(30, ann));
        provider.userInfo = "{'sub':'id-7'}";
        assertRejected("has no role", () -> roleAfter(30, ann));
    }

    @Test
    void aSessionThatCannotBeRecheckedEndsWithItsAccessToken() throws Exception {
        start("");
        provider.disabled = true; // UserInfo rejects every token
        provider.accessSeconds = 300;
        Caller ann = signOn(Map.of("groups", "chief", "email", "ann"));
        assertEquals(Role.ADMIN, roleAfter(299, ann));
        assertRejected("admin.oidc.recheckInterval", () -> roleAfter(30, ann));
    }

    @Test
    void withoutRechecksASessionHasItsFullLifetime() throws Exception {
        start("recheckInterval: 'off'");
        Caller ann = signOn(Map.of("groups", "chief"));
        provider.disabled = true;
        assertEquals(Role.ADMIN, roleAfter(7 * 3_600, ann));
        assertRejected("expired", () -> roleAfter(3_600, ann));
    }

    private JWTClaimsSet.Builder access(String role) {
        return provider.claims("id-7")
                .audience("account")
                .claim("azp", "console")
                .claim("groups", role)
                .claim("realm_access", Map.of("roles", List.of(role)));
    }

    @Test
    void keycloaksRolesComeFromThePersonsCurrentAccessToken() throws Exception {
        start("rolesClaim: realm_access.roles");
        for (var foreign :
                List.of(
                        access("chief").subject("other"),
                        access("chief").claim("azp", "other"),
                        access("chief").issuer("other"))) {
            provider.accessToken = provider.sign(foreign);
            assertRejected("sent no claim realm_access.roles", () -> signOn(Map.of()));
        }
        provider.accessToken = TokenIssuer.es256("first").sign(access("chief"));
        assertRejected("signature", () -> signOn(Map.of()));

        provider.issuesRefreshTokens = true;
        provider.accessToken = provider.sign(access("chief"));
        Caller ann = signOn(Map.of());
        assertEquals(Role.ADMIN, ann.role());
        provider.accessToken = provider.sign(access("support"));
        assertEquals(Role.READ, roleAfter(30, ann));
        provider.accessToken = "opaque";
        assertRejected("has no role", () -> roleAfter(30, ann));
    }

    @Test
    void rolesForAnotherApiDoNotCount() throws Exception {
        start("");
        provider.accessToken = provider.sign(access("chief"));
        assertRejected("has no role", () -> signOn(Map.of()));
        provider.accessToken = provider.sign(access("chief").audience("console"));
        assertEquals(Role.ADMIN, signOn(Map.of()).role());
    }

    @Test
    void adFsNeedsNoUserInfo() throws Exception {
        start("");
        provider.userInfoStatus = 401;
        assertEquals(Role.ADMIN, roleAfter(30, signOn(Map.of("groups", "chief"))));
    }

    @Test
    void anExpiredSecretIsReportedInTheProvidersWords() throws Exception {
        start("");
        provider.clientError = "The keys are expired.\\r\\nTrace 7";
        assertRejected(
                "invalid_client: The keys are expired. Trace 7; check admin.oidc",
                () -> signOn(Map.of()));
    }
}
