package io.carillon.auth.jwt;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import io.carillon.auth.AuthResult;
import io.carillon.auth.Logins;
import io.carillon.auth.Proof;
import io.carillon.config.Configs;
import io.carillon.config.auth.JwtConfig;
import io.netty.pkitesting.CertificateBuilder;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Required claims, scopes and types, and the restrictions that a token states. */
final class TokenPolicyTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            # setting                     | claims                      | header typ | rejection
            requiredClaims=hd             | 'hd':[]                     |            |
            requiredClaims=hd             | 'hd':null                   |            | no claim hd
            requiredClaims=hd             | 'hd':''                     |            | false or blank
            requiredClaims=ok             | 'ok':false                  |            | false or blank
            requiredClaims=ok             | 'ok':'false'                |            | false or blank
            requiredClaims=ok=false       | 'ok':false                  |            |
            requiredClaims=hd=a,hd=b      | 'hd':['x','b']              |            |
            requiredClaims=hd=a           | 'hd':'a b'                  |            | requiredClaims
            requiredClaims=hd=a,ok=true   | 'hd':'a','ok':true          |            |
            requiredClaims=hd=a,ok=true   | 'hd':'a','ok':false         |            | requiredClaims
            requiredClaims=ns=plant:*     | 'ns':'plant:a'              |            |
            requiredClaims=ns=plant:*     | 'ns':'x:plant:a'            |            | requiredClaims
            requiredClaims=email=*@a.org  | 'email':'x@a.org'           |            |
            requiredClaims=email=*@a.org  | 'email':'x@a.org.test'      |            | requiredClaims
            requiredScopes=a,b            | 'scope':'b c a'             |            |
            requiredScopes=a,b            | 'scp':['a','b']             |            |
            requiredScopes=a,b            | 'scope':'a bc'              |            | scope b
            tokenTypes=at+jwt             | 'x':1               | application/AT+JWT |
            tokenTypes=at+jwt             | 'x':1                       | JWT        | tokenTypes
            tokenTypes=Bearer             | 'typ':'Bearer'              | JWT        |
            tokenTypes=JWT                | 'typ':'ID'                  | JWT        | tokenTypes
            userClaim=sub                 | 'token_use':'id'            |            |
            userClaim=sub                 | 'typ':'Offline'             | JWT        | tokenTypes
            tokenTypes=Offline            | 'typ':'Offline'             | JWT        |
            userClaim=sub                 | 'x':1                       | logout+jwt | tokenTypes
            userClaim=sub                 | 'cnf':{'jkt':'a'}           |            | cnf to auth.jwt.ignoredClaims
            ignoredClaims=cnf             | 'cnf':{'jkt':'a'}           |            |
            userClaim=sub                 | 'acl':{'pub':['a']}         |            | acl to auth.jwt.ignoredClaims
            userClaim=sub                 | 'acl':{'pub':null}          |            | publishClaim
            publishClaim=acl.pub          | 'acl':{'sub':['a']}         |            | subscribeClaim
            subscribeClaim=acl.all        | 'acl':{'all':['a']}         |            | publishClaim
            publishClaim=acl.pub          | 'acl':{'pub':['a']}         |            |
            userClaim=sub                 | 'acl':{'paths':['a']}       |            |
            userClaim=email       | 'email':'a','email_verified':false  |            | not verified
            userClaim=sub         | 'email':'a','email_verified':false  |            |
            """)
    void table(String setting, String claims, String type, String rejection) throws Exception {
        AuthResult.Final result = judge(setting, claims, type, null);
        if (rejection == null) {
            assertInstanceOf(AuthResult.Accepted.class, result, result::toString);
        } else {
            assertTrue(
                    assertInstanceOf(AuthResult.Refused.class, result).cause().contains(rejection),
                    result::toString);
        }
    }

    @Test
    void aBoundTokenNeedsItsCertificate() throws Exception {
        CertificateBuilder builder =
                new CertificateBuilder().subject("CN=a").setIsCertificateAuthority(true);
        X509Certificate own = builder.buildSelfSigned().getCertificate();
        X509Certificate other = builder.buildSelfSigned().getCertificate();
        String bound =
                "'cnf':{'x5t#S256':'%s'}"
                        .formatted(
                                Base64URL.encode(
                                        MessageDigest.getInstance("SHA-256")
                                                .digest(own.getEncoded())));
        assertInstanceOf(AuthResult.Accepted.class, judge("userClaim=sub", bound, null, own));
        assertInstanceOf(AuthResult.Refused.class, judge("userClaim=sub", bound, null, other));
        assertInstanceOf(AuthResult.Refused.class, judge("userClaim=sub", bound, null, null));
    }

    private static AuthResult.Final judge(
            String setting, String members, String type, X509Certificate certificate)
            throws Exception {
        JwtConfig config =
                Configs.read(
                                "",
                                "auth.jwt.issuer=http://127.0.0.1",
                                "auth.jwt.keys=http://127.0.0.1/keys",
                                "auth.jwt.algorithms=ES256",
                                "auth.jwt." + setting)
                        .auth()
                        .issuers()
                        .getFirst();
        JWTClaimsSet claims =
                JWTClaimsSet.parse(("{'sub':'ann','exp':1," + members + "}").replace('\'', '"'));
        return new TokenRules(config, _ -> false)
                .judge(
                        new Verdict.Valid(claims, Proof.LASTING, type),
                        Logins.withCertificate("c", certificate));
    }
}
