package io.carillon.node;

import io.carillon.auth.CredentialCheck;
import io.carillon.config.auth.AuthConfig;
import io.carillon.config.auth.CertificateName;
import io.carillon.config.listener.ClientAuth;
import io.carillon.config.listener.ListenerConfig;
import java.util.ArrayList;
import java.util.List;

/** Says who gets in by which listener. */
final class AccessSummary {
    private AccessSummary() {}

    /**
     * One line for the log.
     *
     * @param checks beside that of certificates
     */
    static String of(ListenerConfig listener, AuthConfig auth, List<CredentialCheck> checks) {
        boolean demanded =
                listener.tls().isPresent()
                        && listener.tls().get().clientAuth() == ClientAuth.REQUIRED;
        boolean named =
                listener.asksForCertificates()
                        && auth.certificate().userName() != CertificateName.NONE;
        List<String> who = new ArrayList<>();
        if (named) {
            who.add("whoever has a certificate");
        }
        if (!named || !demanded) {
            checks.forEach(check -> who.add("whom " + check.name() + " accepts"));
            switch (auth.allowAnonymous()) {
                case TRUE -> who.add("anybody, without credentials");
                case LOOPBACK -> who.add("anybody on this host");
                case FALSE -> {}
            }
        }
        return "listener "
                + listener.name()
                + " at "
                + listener.bind()
                + " lets in "
                + (who.isEmpty() ? "nobody" : String.join("; ", who))
                + (demanded && !named ? "; all need a certificate, too" : "");
    }
}
