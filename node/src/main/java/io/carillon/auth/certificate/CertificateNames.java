package io.carillon.auth.certificate;

import io.carillon.auth.Login;
import io.carillon.config.auth.CertificateName;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** Extracts names from a certificate. */
public final class CertificateNames {
    // Source: RFC 5280, 4.2.1.6.
    private static final int EMAIL = 1;
    private static final int DNS = 2;
    private static final int URI = 6;

    private CertificateNames() {}

    /** A client's names. A proxy reports only the common name. */
    public static List<String> of(Login login, CertificateName kind) {
        X509Certificate certificate = login.certificate();
        String certified = login.certifiedName();
        if (certificate != null) {
            return of(certificate, kind);
        }
        return certified != null && kind == CertificateName.CN ? List.of(certified) : List.of();
    }

    /** The non-blank names of a kind, the most significant first. */
    static List<String> of(X509Certificate certificate, CertificateName kind) {
        return switch (kind) {
            case NONE -> List.of();
            case CN -> commonNames(certificate.getSubjectX500Principal().getName());
            case DN ->
                    List.of(certificate.getSubjectX500Principal().getName()).stream()
                            .filter(name -> !name.isBlank())
                            .toList();
            case SAN_DNS -> alternative(certificate, DNS);
            case SAN_EMAIL -> alternative(certificate, EMAIL);
            case SAN_URI -> alternative(certificate, URI);
        };
    }

    /** The common names of a subject in RFC 2253 format, the most specific first. */
    static List<String> commonNames(String subject) {
        return parts(subject, "CN");
    }

    static List<String> parts(String subject, String type) {
        try {
            // LdapName counts from the right, so the most specific part is the last.
            return new LdapName(subject)
                    .getRdns().reversed().stream()
                            .filter(rdn -> rdn.getType().equalsIgnoreCase(type))
                            .map(Rdn::getValue)
                            .filter(String.class::isInstance)
                            .map(String.class::cast)
                            .filter(name -> !name.isBlank())
                            .toList();
        } catch (InvalidNameException e) {
            return List.of();
        }
    }

    private static List<String> alternative(X509Certificate certificate, int type) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            if (names == null) {
                return List.of();
            }
            return names.stream()
                    .filter(name -> Integer.valueOf(type).equals(name.get(0)))
                    .map(name -> String.valueOf(name.get(1)))
                    .filter(name -> !name.isBlank())
                    .toList();
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }
}
