package io.carillon.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class InvisibleCharactersTest {
    @ParameterizedTest
    @ValueSource(
            ints = {
                0x1B, 0x85, 0xAD, 0x2003, 0x200B, 0x200E, 0x2028, 0x202F, 0x2060, 0x3000, 0x3164,
                0xFEFF, 0xE0020
            })
    void namesTheLineAndCharacterButNoValue(int codePoint) {
        String text =
                " # a_comment\r\npassword:_s3cr3t\n".replace("_", Character.toString(codePoint));
        String hints = String.join("\n", InvisibleCharacters.in(text).hints("f"));
        assertTrue(
                hints.startsWith(
                        "f, line 2: has an invisible character (U+%04X ".formatted(codePoint)),
                hints);
        assertFalse(hints.contains("s3cr3t"), hints);
    }

    @Test
    void visibleTextIsLeftAlone() {
        String text = "größe:\t温度 🔔\r\n";
        assertEquals("error", InvisibleCharacters.in(text).explain("error", "f"));
        assertEquals(text, InvisibleCharacters.reveal(text));
    }

    @Test
    void onlyTheFirstLinesAreNamed() {
        assertEquals(5, InvisibleCharacters.in("\u00A0\u00A0a\n".repeat(100)).hints("f").size());
    }
}
