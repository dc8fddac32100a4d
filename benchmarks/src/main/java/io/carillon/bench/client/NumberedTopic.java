package io.carillon.bench.client;

import io.netty.buffer.ByteBuf;

/**
 * Topics whose last level is the message's number in eight hexadecimal digits. This gives any
 * number of distinct topics of equal length.
 */
final class NumberedTopic {
    private static final int DIGITS = 8;
    private static final byte[] HEX = Frame.utf8("0123456789abcdef");

    private NumberedTopic() {}

    /** The topic of number 0 below that prefix, which ends in a slash. */
    static byte[] first(String prefix) {
        return Frame.utf8(prefix + "0".repeat(DIGITS));
    }

    /** Overwrites the digits that end at that offset. */
    static void set(ByteBuf buffer, int end, long number) {
        long rest = number;
        for (int i = 1; i <= DIGITS; i++) {
            buffer.setByte(end - i, HEX[(int) (rest & 0xf)]);
            rest >>>= 4;
        }
    }

    /** Reads the digits that end at that offset. The result is arbitrary for other topics. */
    static long number(ByteBuf buffer, int end) {
        long number = 0;
        for (int i = DIGITS; i > 0; i--) {
            number = number << 4 | Character.digit(buffer.getByte(end - i), 16) & 0xf;
        }
        return number;
    }
}
