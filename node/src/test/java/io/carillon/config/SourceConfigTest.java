package io.carillon.config;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SourceConfigTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "http.login.url=http://accounts.invalid/a|allowPlaintext",
                "http.login.url=https://${username}.invalid/|only in its path",
                "http.login.url=https://a.invalid/${user}|${user} is not a placeholder",
                "http.acl.url=https://a.invalid/${password}|${password} is not a placeholder",
                "http.login.body={\"u\": ${username}}|invalid JSON",
                "http.login.headers=Host=a|a header that can be set",
                "postgres.aclQuery=SELECT 'a/${username}'|bind parameter",
                "postgres.loginQuery=SELECT $1|instead of $1",
                "timeout=1s|needs either"
            })
    void aMistakeIsReportedWithItsCause(String setting, String cause) {
        String message =
                assertThrows(
                                ConfigException.class,
                                () ->
                                        new ConfigReader(Map.of(), "host")
                                                .read(
                                                        Optional.empty(),
                                                        List.of("authSources.old." + setting)))
                        .getMessage();
        assertTrue(message.contains(cause), message);
    }
}
