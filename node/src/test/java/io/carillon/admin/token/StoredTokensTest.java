package io.carillon.admin.token;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.between.StoredToken;
import io.carillon.api.v1.ApiToken;
import io.carillon.metadata.InMemoryMetadataStore;
import io.carillon.metadata.MetadataWrite;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

final class StoredTokensTest {
    @Test
    void aNodeThatMayHaveMissedARevocationRejectsTheToken() throws Refused {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        StoredToken token =
                StoredToken.newBuilder()
                        .setFormat(StoredTokens.FORMAT)
                        .setSha256("digest")
                        .setToken(ApiToken.newBuilder().setRole("read"))
                        .build();
        store.commit(MetadataWrite.put(StoredTokens.TABLE, "ci", token.toByteArray())).join();
        StoredTokens tokens = new StoredTokens(store, InstantSource.system());
        assertEquals("ci", tokens.find("digest").orElseThrow().name());

        store.setCurrent(false);

        assertEquals(
                Code.UNAVAILABLE, assertThrows(Refused.class, () -> tokens.find("digest")).code());
    }
}
