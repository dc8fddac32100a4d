import io.carillon.api.cli.Main;

/** Writes man pages from the programs' {@code --help}, and the completion for bash.
 * @param words the programs' directory, and the output directory for shared files */
void main(String[] words) throws IOException {
    Path share = Path.of(words[1]);
    for (String program : List.of("carillon", "carillon-cluster")) {
        Process help = new ProcessBuilder(words[0] + "/" + program, "--help").start();
        String text = new String(help.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        write(share, program, Map.of("DESCRIPTION", text));
    }
    Map<String, String> sections = new LinkedHashMap<>();
    describe("", sections);
    write(share, "carillonctl", sections);
    Files.writeString(
            share.resolve("bash-completion/completions/carillonctl"), run("completion bash"));
}

/** Adds the help of a command, and of all below it. */
void describe(String command, Map<String, String> sections) {
    String help = run(command + "--help");
    sections.put(command.isEmpty() ? "DESCRIPTION" : "carillonctl " + command.strip(), help);
    // The first page lists its commands under several headings.
    help.lines()
            .dropWhile(line -> !command.isEmpty() && !line.equals("Commands:"))
            .takeWhile(line -> command.isEmpty() ? !line.equals("Examples:") : !line.isBlank())
            .filter(line -> line.matches("  [a-z].*"))
            .forEach(line -> describe(command + line.strip().split("[ ,]")[0] + " ", sections));
}

String run(String command) {
    StringWriter out = new StringWriter();
    if (Main.run(Map.of(), new PrintWriter(out), new PrintWriter(out), command.split(" ")) != 0) {
        throw new IllegalStateException("carillonctl " + command + " says: " + out);
    }
    return out.toString();
}

void write(Path share, String program, Map<String, String> sections) throws IOException {
    String purpose =
            Map.of(
                            "carillon", "run an MQTT broker",
                            "carillon-cluster", "run a cluster of MQTT brokers on one host",
                            "carillonctl", "operate an MQTT broker")
                    .get(program);
    StringBuilder page = new StringBuilder();
    page.append(".TH %s 1 \"\" Carillon\n".formatted(program.toUpperCase(Locale.ROOT)));
    page.append(".SH NAME\n%s \\- %s\n".formatted(program, purpose));
    sections.forEach(
            (title, text) -> {
                page.append(".SH \"%s\"\n.nf\n".formatted(title));
                text.replace("\\", "\\e")
                        .replace("-", "\\-")
                        .replace("'", "\\(aq")
                        .lines()
                        .forEach(line -> page.append("\\&").append(line).append('\n'));
                page.append(".fi\n");
            });
    Files.writeString(share.resolve("man/man1/" + program + ".1"), page);
}
