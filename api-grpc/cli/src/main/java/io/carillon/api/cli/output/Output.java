package io.carillon.api.cli.output;

import com.google.protobuf.Message;
import io.carillon.api.cli.connect.Problem;
import java.io.PrintWriter;
import java.util.List;

/** Writes answers. One thread. */
public final class Output {
    public static final String UNWRITABLE =
            "cannot write to standard output, so the output is incomplete; check the disk or pipe";

    private final PrintWriter out;
    private final PrintWriter notes;
    private final Screen screen;
    private final Format format;

    /**
     * Writes to {@code out}.
     *
     * @param notes for what is not part of an answer
     */
    public Output(PrintWriter out, PrintWriter notes, Screen screen, Format format) {
        this.out = out;
        this.notes = notes;
        this.screen = screen;
        this.format = format;
    }

    public Screen screen() {
        return screen;
    }

    public boolean isForPeople() {
        return format.isForPeople();
    }

    /** Writes an answer: as tables with an empty line between them, or whole. */
    public void show(Message answer, Table... tables) {
        if (!format.isForPeople()) {
            out.println(format.write(answer, false));
        } else {
            String gap = "";
            for (Table table : tables) {
                if (!table.isEmpty()) {
                    out.print(gap);
                    table.lines(screen, format == Format.WIDE).forEach(out::println);
                    gap = System.lineSeparator();
                }
            }
        }
        flush();
    }

    /** Writes one of many answers, as they come. */
    public void event(Message answer, String line) {
        out.println(format.isForPeople() ? line : format.write(answer, true));
        flush();
    }

    /** Writes that something is done. */
    public void done(Message answer, String sentence) {
        event(answer, sentence);
    }

    /** Writes bytes as they are. */
    public void raw(String text) {
        out.print(text);
        flush();
    }

    private void flush() {
        if (out.checkError()) {
            throw new Problem(UNWRITABLE);
        }
    }

    /** Tells people something beside the answer. */
    public void note(String sentence) {
        notes.println(sentence);
        notes.flush();
    }

    /** Replaces what is on the terminal by these lines; elsewhere writes them below the last. */
    public void frame(List<String> lines) {
        if (!screen.terminal()) {
            lines.forEach(out::println);
        } else {
            StringBuilder frame = new StringBuilder("\033[H");
            for (int i = 0; i < lines.size() && i < screen.rows(); i++) {
                frame.append(i == 0 ? "" : "\r\n").append(lines.get(i)).append("\033[K");
            }
            out.print(frame.append("\033[J"));
        }
        flush();
    }

    public boolean isWide() {
        return format == Format.WIDE;
    }
}
