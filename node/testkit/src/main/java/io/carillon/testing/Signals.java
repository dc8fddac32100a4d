package io.carillon.testing;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Map;
import java.util.Objects;

/** Sends signals directly: with a fleet's open files, starting {@code kill} takes up to 300 ms. */
final class Signals {
    // Linux on x86-64 and AArch64.
    private static final Map<String, Integer> NUMBERS =
            Map.of("HUP", 1, "INT", 2, "USR1", 10, "TERM", 15, "CONT", 18, "STOP", 19);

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

    static boolean send(long pid, String signal) {
        int number = Objects.requireNonNull(NUMBERS.get(signal), signal);
        try {
            return (int) KILL.invokeExact(Math.toIntExact(pid), number) == 0;
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call kill(2)", e);
        }
    }
}
