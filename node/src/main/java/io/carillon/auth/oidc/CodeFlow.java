package io.carillon.auth.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.AccessToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.UserInfoResponse;
import com.nimbusds.openid.connect.sdk.claims.UserInfo;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenClaimsVerifier;
import io.carillon.api.access.IdentityProvider.Redirect;
import io.carillon.auth.AuthException;
import io.carillon.auth.Claims;
import io.carillon.auth.Proof;
import io.carillon.auth.jwt.ClientSecret;
import io.carillon.auth.jwt.Discovery;
import io.carillon.auth.jwt.TokenVerifier;
import io.carillon.auth.jwt.Verdict;
import io.carillon.auth.remote.RemoteService;
import io.carillon.config.auth.OidcConfig;
import io.carillon.loop.AnyThread;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The authorization code flow with PKCE. Keeps no state; blocks. Source: OpenID Connect Core, 3.1.
 */
@AnyThread
final class CodeFlow implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.auth.jwt");

    private final OidcConfig config;
    private final OidcConfig.Console console;
    private final ClientID client;
    private final TokenVerifier tokens;
    private final Discovery discovery;
    private final RemoteService service;

    CodeFlow(OidcConfig config, TokenVerifier tokens) throws AuthException {
        this.config = config;
        this.console = config.console().orElseThrow();
        this.client = new ClientID(console.clientId());
        this.tokens = tokens;
        this.discovery = tokens.discovery().orElseThrow();
        this.service = new RemoteService(config.issuer());
    }

    /** Throws {@link CompletionException} if the provider has not been discovered. */
    Redirect begin() {
        State state = new State();
        CodeVerifier verifier = new CodeVerifier();
        Scope scope = new Scope("openid");
        console.scopes().forEach(scope::add);
        URI url =
                new AuthenticationRequest.Builder(
                                ResponseType.CODE, scope, client, console.redirectUrl())
                        .endpointURI(discovery.endpoint("authorization_endpoint").join())
                        .state(state)
                        .nonce(nonce(verifier))
                        .codeChallenge(verifier, CodeChallengeMethod.S256)
                        .build()
                        .toURI();
        return new Redirect(url, state.getValue(), verifier.getValue());
    }

    /** Derived from the verifier, so a stolen code is useless even if the provider ignores PKCE. */
    private static Nonce nonce(CodeVerifier verifier) {
        try {
            byte[] digest =
                    MessageDigest.getInstance("SHA-256")
                            .digest(("nonce " + verifier.getValue()).getBytes(UTF_8));
            return new Nonce(HexFormat.of().formatHex(digest));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    Verdict finish(String code, String verifier) {
        try {
            return redeem(
                    new AuthorizationCodeGrant(
                            new AuthorizationCode(code),
                            console.redirectUrl(),
                            new CodeVerifier(verifier)));
        } catch (IllegalArgumentException _) {
            return new Verdict.Invalid("the authorization code or its verifier is malformed");
        } catch (BadJWTException e) {
            return new Verdict.Invalid("the ID token is not accepted: " + e.getMessage());
        } catch (AuthException | ParseException | CompletionException e) {
            LOG.error("single sign-on at {} failed: {}", service, AuthException.describe(e));
            return new Verdict.Unavailable("the identity provider is unavailable");
        }
    }

    private Verdict redeem(AuthorizationCodeGrant grant)
            throws AuthException, ParseException, BadJWTException {
        TokenResponse response =
                OIDCTokenResponseParser.parse(send(tokenRequest(grant).build().toHTTPRequest()));
        if (!(response instanceof OIDCTokenResponse success)) {
            ErrorObject error = response.toErrorResponse().getErrorObject();
            if (error.getCode() == null
                    || error.getHTTPStatusCode() >= HTTPResponse.SC_SERVER_ERROR) {
                throw new AuthException(
                        "the token endpoint returned status " + error.getHTTPStatusCode());
            }
            return new Verdict.Invalid("the identity provider returned " + error.getCode());
        }
        OIDCTokens issued = success.getOIDCTokens();
        if (issued.getIDToken() == null) {
            throw new AuthException("the token endpoint returned no ID token");
        }
        Verdict verdict = tokens.verifySignature(issued.getIDToken()).join();
        if (!(verdict instanceof Verdict.Valid(JWTClaimsSet claims, _))) {
            return verdict;
        }
        new IDTokenClaimsVerifier(
                        new Issuer(config.issuer().url()),
                        client,
                        nonce(grant.getCodeVerifier()),
                        (int) config.tokens().clockSkewSeconds())
                .verify(claims, null);
        return new Verdict.Valid(
                needsUserInfo(new Claims(claims.getClaims()))
                        ? withUserInfo(claims, issued.getAccessToken())
                        : claims,
                Proof.LASTING);
    }

    private TokenRequest.Builder tokenRequest(AuthorizationCodeGrant grant) throws AuthException {
        URI endpoint = discovery.endpoint("token_endpoint").join();
        if (config.clientSecretFile().isEmpty()) {
            return new TokenRequest.Builder(endpoint, client, grant);
        }
        Secret secret = new Secret(ClientSecret.read(config.clientSecretFile().get()));
        Set<String> methods =
                discovery.document().join().words("token_endpoint_auth_methods_supported");
        boolean onlyPost =
                methods.contains("client_secret_post") && !methods.contains("client_secret_basic");
        return new TokenRequest.Builder(
                endpoint,
                onlyPost
                        ? new ClientSecretPost(client, secret)
                        : new ClientSecretBasic(client, secret),
                grant);
    }

    /** Some providers leave names and groups out of the ID token. */
    private boolean needsUserInfo(Claims claims) {
        List<String> names =
                config.userClaims().stream().filter(name -> !name.equals("sub")).toList();
        boolean complete =
                claims.has(config.rolesClaim())
                        && (names.isEmpty() || names.stream().anyMatch(claims::has));
        return !complete && discovery.document().join().has("userinfo_endpoint");
    }

    private JWTClaimsSet withUserInfo(JWTClaimsSet claims, AccessToken token)
            throws AuthException, ParseException {
        HTTPResponse http =
                send(
                        new UserInfoRequest(discovery.endpoint("userinfo_endpoint").join(), token)
                                .toHTTPRequest());
        http.ensureStatusCode(HTTPResponse.SC_OK);
        UserInfo info = UserInfoResponse.parse(http).toSuccessResponse().getUserInfo();
        if (info == null || !info.getSubject().getValue().equals(claims.getSubject())) {
            throw new AuthException("the UserInfo response is not JSON for the ID token's subject");
        }
        JWTClaimsSet.Builder all = new JWTClaimsSet.Builder(info.toJWTClaimsSet());
        claims.getClaims()
                .forEach(
                        (name, value) -> {
                            if (value != null) {
                                all.claim(name, value);
                            }
                        });
        return all.build();
    }

    /** The SDK's own transport bounds neither the size of a response nor its total time. */
    private HTTPResponse send(HTTPRequest request) {
        HttpRequest.Builder builder = HttpRequest.newBuilder(request.getURI());
        request.getHeaderMap()
                .forEach((name, values) -> values.forEach(value -> builder.header(name, value)));
        if (request.getBody() != null) {
            builder.POST(HttpRequest.BodyPublishers.ofString(request.getBody()));
        }
        HttpResponse<String> received =
                service.exchange(builder.setHeader("Accept", "application/json").build()).join();
        HTTPResponse response = new HTTPResponse(received.statusCode());
        received.headers()
                .firstValue("Content-Type")
                .ifPresent(type -> response.setHeader("Content-Type", type));
        response.setBody(received.body());
        return response;
    }

    @Override
    public void close() {
        service.close();
    }
}
