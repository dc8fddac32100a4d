package io.carillon.api;

import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The length and SHA-256 of all bytes written to it. */
public final class Checksum extends OutputStream {
    private final MessageDigest digest;
    private long bytes;

    public Checksum() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] data, int offset, int length) {
        digest.update(data, offset, length);
        bytes += length;
    }

    public long bytes() {
        return bytes;
    }

    /** The digest in hexadecimal. To be called once, at the end. */
    public String finish() {
        return HexFormat.of().formatHex(digest.digest());
    }
}
