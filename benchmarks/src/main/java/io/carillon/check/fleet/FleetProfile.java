package io.carillon.check.fleet;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;

/** The kind of traffic that a fleet sends. Each payload carries its number in the ledger. */
public enum FleetProfile {
    /** Binary reports of 64 bytes. */
    PLAIN {
        @Override
        byte[] encode(int number) {
            return ByteBuffer.allocate(BINARY_BYTES).putInt(number).array();
        }

        @Override
        int decode(byte[] payload) {
            return ByteBuffer.wrap(payload).getInt();
        }
    },

    /** JSON reports and commands of 1 KB, on topics that contain the device's user name. */
    SECURED {
        @Override
        byte[] encode(int number) {
            // Constant padding would compress far better than real readings do.
            SplittableRandom random = new SplittableRandom(number);
            StringBuilder json = new StringBuilder(JSON_BYTES).append(JSON_START).append(number);
            for (int i = 0; json.length() < JSON_BYTES - READING_BYTES_MAX; i++) {
                json.append(",\"sensor").append(i).append("\":").append(random.nextInt(1_000_000));
            }
            json.repeat(' ', JSON_BYTES - 1 - json.length()).append('}');
            return json.toString().getBytes(StandardCharsets.UTF_8);
        }

        @Override
        int decode(byte[] payload) {
            String json = new String(payload, StandardCharsets.UTF_8);
            return Integer.parseInt(json, JSON_START.length(), json.indexOf(','), 10);
        }
    };

    private static final int BINARY_BYTES = 64;
    private static final int JSON_BYTES = 1_024;
    private static final int READING_BYTES_MAX = 20;
    private static final String JSON_START = "{\"seq\":";

    abstract byte[] encode(int number);

    abstract int decode(byte[] payload);
}
