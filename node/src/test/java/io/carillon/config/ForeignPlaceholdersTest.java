package io.carillon.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ForeignPlaceholdersTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "http.login.body=u=%u&p=%P | %u, %P",
                "http.login.body={\"u\":\"{{username}}\"} | {{username}}",
                "http.login.body=u=${username}&x=%c3%a4 |",
                "postgres.loginQuery=SELECT h FROM u WHERE n = '%u' | %u",
                "postgres.aclQuery=SELECT 'd/%u/#' FROM u WHERE n LIKE '%a' |"
            })
    void onlyTextThatWasMeantAsAPlaceholderIsReported(String setting, String expected)
            throws ConfigException {
        String url =
                setting.startsWith("http")
                        ? "http.login.url=https://a.invalid/"
                        : "postgres.url=postgresql://u@a.invalid/d";
        assertEquals(
                Stream.ofNullable(expected).toList(),
                Configs.read("", "authSources.s." + url, "authSources.s." + setting)
                        .deploymentWarnings()
                        .stream()
                        .filter(each -> each.startsWith("authSources.s"))
                        .map(each -> each.replaceAll(".* sends | as plain.*", ""))
                        .toList());
    }
}
