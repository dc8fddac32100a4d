package io.carillon.nodes;

import io.carillon.compare.CompareException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/** Sends signals directly: with a fleet's open files, starting {@code kill} takes up to 300 ms. */
final class Signals {
    // Linux on x86-64 and AArch64.
    static final int CONT = 18;
    static final int STOP = 19;

    @SuppressWarnings("restricted")
    private static final MethodHandle KILL =
            Linker.nativeLinker()
                    .downcallHandle(
                            Linker.nativeLinker().defaultLookup().findOrThrow("kill"),
                            FunctionDescriptor.of(
                                    ValueLayout.JAVA_INT,
                                    ValueLayout.JAVA_INT,
                                    ValueLayout.JAVA_INT));

    private Signals() {}

    static void send(Process process, int signal) throws CompareException {
        int status;
        try {
            status = (int) KILL.invokeExact(Math.toIntExact(process.pid()), signal);
        } catch (Throwable e) {
            throw new IllegalStateException("kill(2) can't be called", e);
        }
        if (status != 0) {
            throw new CompareException(
                    "signal "
                            + signal
                            + " did not reach process "
                            + process.pid()
                            + "; see its log");
        }
    }
}
