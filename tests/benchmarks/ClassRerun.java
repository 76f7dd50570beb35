///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+

// How long the scorecard of a class takes after one edit, as a share of the first scorecard. Each participant hands in
// a variant of the given solutions, without lib/. The default is 30 participants with echo.java and unique_ids.java.
//
//     lib/bin/jbang tests/benchmarks/ClassRerun.java [participants [script …]]

static final String MAELSTROM = Path.of("lib/bin/maelstrom").toAbsolutePath().toString();

void main(String... args) throws Exception {
    int participants = args.length > 0 ? Integer.parseInt(args[0]) : 30;
    List<String> scripts = args.length > 1 ? List.of(args).subList(1, args.length)
            : List.of("echo.java", "unique_ids.java");
    Path folder = Files.createTempDirectory("class");
    for (int i = 0; i < participants; i++) {
        for (String script : scripts) {
            handIn(folder, i, script);
        }
    }
    seconds(folder, MAELSTROM, "help"); // builds the bench
    String[] scorecard = {MAELSTROM, "scorecard", "class", "--engine", "sim"};
    double first = seconds(folder, scorecard);
    handIn(folder, 0, scripts.getLast());
    double edited = seconds(folder, scorecard);
    double unchanged = seconds(folder, scorecard);
    IO.println("first scorecard %7.1f s  for %d participants".formatted(first, participants));
    IO.println("after one edit  %7.1f s  %.3f of the first".formatted(edited, edited / first));
    IO.println("without an edit %7.1f s  %.3f of the first".formatted(unchanged, unchanged / first));
    new ProcessBuilder("rm", "-r", folder.toString()).inheritIO().start().waitFor();
}

/** A unique field makes the script no copy of ours, and one that has never been built. */
void handIn(Path folder, int participant, String script) throws IOException {
    Path own = Files.createDirectories(folder.resolve("class/student" + (100 + participant)));
    Files.writeString(own.resolve(script),
            Files.readString(Path.of(script)) + "String version = \"" + UUID.randomUUID() + "\";\n");
}

double seconds(Path folder, String... command) throws IOException, InterruptedException {
    long begin = System.nanoTime();
    Process process = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes());
    if (process.waitFor() != 0) {
        throw new IllegalStateException("The command failed in " + folder + ":\n" + output);
    }
    return (System.nanoTime() - begin) / 1e9;
}
