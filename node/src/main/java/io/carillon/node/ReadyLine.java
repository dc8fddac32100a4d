package io.carillon.node;

import java.util.function.Consumer;

/** Prints the ready line, which launchers wait for, unless the node is already stopping. */
final class ReadyLine {
    private final Consumer<String> out;
    private boolean withdrawn;

    ReadyLine(Consumer<String> out) {
        this.out = out;
    }

    synchronized void print(String line) {
        if (!withdrawn) {
            out.accept(line);
        }
    }

    /** After this returns, the line has been printed or never will be. */
    synchronized void withdraw() {
        withdrawn = true;
    }
}
