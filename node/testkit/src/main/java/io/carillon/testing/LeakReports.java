package io.carillon.testing;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails the next test class that finishes after Netty has reported a leak in this JVM. JUnit
 * registers it in the modules that enable autodetection of extensions.
 */
public final class LeakReports implements BeforeAllCallback, AfterAllCallback {
    /** A gRPC connection that breaks in the middle of a frame leaks that buffer. */
    static final String NOT_OURS = "io.netty.handler.codec.http2";

    private static final BlockingQueue<String> REPORTS = new LinkedBlockingQueue<>();

    public LeakReports() {}

    @Override
    public void beforeAll(ExtensionContext context) {
        ByteBufUtil.setLeakListener((_, records) -> report(records));
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (Boolean.getBoolean("carillon.findLeaks")) {
            // The detector looks for collected buffers whenever it tracks a new one.
            for (int i = 0; i < 2; i++) {
                System.gc();
                ByteBufAllocator.DEFAULT.directBuffer(1).release();
            }
        }
        verify();
    }

    static void report(String records) {
        if (!records.contains(NOT_OURS)) {
            REPORTS.add(records);
        }
    }

    static void verify() {
        List<String> leaks = new ArrayList<>();
        REPORTS.drainTo(leaks);
        if (!leaks.isEmpty()) {
            throw new AssertionError(
                    "this or an earlier test class leaked a buffer; -Dcarillon.findLeaks=true shows which: "
                            + String.join("\n", leaks));
        }
    }
}
