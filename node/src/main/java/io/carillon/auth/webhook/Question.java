package io.carillon.auth.webhook;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.carillon.auth.KeyedHash;
import io.carillon.auth.Login;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.naming.ldap.Rdn;
import org.jspecify.annotations.Nullable;

/** The request to the service about a client: a JSON object. It holds the password. */
record Question(String json) {
    private static final KeyedHash HASH = new KeyedHash();

    /**
     * The question about a client.
     *
     * @throws CharacterCodingException if its password is not UTF-8, which JSON cannot hold
     */
    static Question about(Login login) throws CharacterCodingException {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("clientId", login.clientId());
        fields.put("userName", login.userName());
        fields.put("password", text(login.password()));
        fields.put("address", host(login.address()));
        fields.put("listener", login.listener());
        fields.put("certificate", subject(login));
        return new Question(JSONObjectUtils.toJSONString(fields));
    }

    /** By which its answer is remembered: whoever reads the memory finds no password there. */
    String hash() {
        return Base64.getEncoder().encodeToString(HASH.of(json.getBytes(StandardCharsets.UTF_8)));
    }

    private static @Nullable String text(byte @Nullable [] password)
            throws CharacterCodingException {
        return password == null
                ? null
                : StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(password)).toString();
    }

    /** As RFC 2253 writes it; of a proxy's client no more than its common name is known. */
    private static @Nullable String subject(Login login) {
        if (login.certificate() != null) {
            return login.certificate().getSubjectX500Principal().getName();
        }
        String name = login.certifiedName();
        return name == null ? null : "CN=" + Rdn.escapeValue(name);
    }

    private static String host(SocketAddress address) {
        return address instanceof InetSocketAddress inet && inet.getAddress() != null
                ? inet.getAddress().getHostAddress()
                : address.toString();
    }

    @Override
    public String toString() {
        return "Question"; // without the password
    }
}
