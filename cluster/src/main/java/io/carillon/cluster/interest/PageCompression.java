package io.carillon.cluster.interest;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.Deflater;
import java.util.zip.InflaterInputStream;

/** Compresses pages of the shared map, which keeps two copies of each in the heap. */
final class PageCompression {
    /** Well above the largest page that {@link PageWriter} writes. */
    private static final int PAGE_BYTES_MAX = 4 << 20;

    private PageCompression() {}

    static byte[] deflate(byte[] page) {
        try (Deflater deflater = new Deflater(Deflater.BEST_SPEED)) {
            deflater.setInput(page);
            deflater.finish();
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            byte[] chunk = new byte[1_024];
            while (!deflater.finished()) {
                out.write(chunk, 0, deflater.deflate(chunk));
            }
            return out.toByteArray();
        }
    }

    static byte[] inflate(byte[] compressed) {
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(compressed))) {
            byte[] page = in.readNBytes(PAGE_BYTES_MAX);
            if (in.read() >= 0) {
                throw new MalformedMessage("a page exceeds " + PAGE_BYTES_MAX + " bytes");
            }
            return page;
        } catch (IOException e) {
            throw new MalformedMessage("a compressed page is corrupt: " + e.getMessage());
        }
    }
}
