package io.carillon.config.auth;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.Values;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * How client certificates are interpreted.
 *
 * @param userName the field with the user name; NONE if another method identifies the user
 * @param clientId the field that the client ID must equal; NONE for any
 */
public record CertificateConfig(CertificateName userName, CertificateName clientId) {
    public static final KeyGroup KEYS = new KeyGroup();

    public static final Key<CertificateName> USER_NAME =
            KEYS.of(
                    "auth.certificate.userName",
                    Types.choice(CertificateName.class),
                    "cn",
                    "Client certificate field to use as the user name: cn, dn, san-dns, san-email or san-uri;"
                            + " none to also require a password");

    public static final Key<CertificateName> CLIENT_ID =
            KEYS.of(
                    "auth.certificate.clientId",
                    Types.choice(CertificateName.class),
                    "none",
                    "Client certificate field that the client ID must match: cn, dn, san-dns, san-email or"
                            + " san-uri; none allows any ID");

    public static final Key<Map<String, String>> ATTRIBUTES =
            KEYS.optional(
                    "auth.certificate.attributes",
                    AttributeMapping.to(
                            Types.text(
                                    Pattern.compile("cn|o|ou|c|st|l|dc|uid|san-dns|san-email"),
                                    "cn, o, ou, c, st, l, dc, uid, san-dns or san-email")),
                    "tenant=ou",
                    "Client attributes by name, each from a certificate field: cn, o, ou, c, st, l, dc, uid, san-dns or san-email");

    static CertificateConfig from(Values values) {
        return new CertificateConfig(values.get(USER_NAME), values.get(CLIENT_ID));
    }
}
