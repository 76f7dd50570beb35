///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+

// The CPU time of one quick test class after an edit of one method of the bench, in this checkout and as a ratio to
// another one. It edits clones of their last commits. A training that begins in the background is ended, and not
// counted.
//
//     lib/bin/jbang tests/benchmarks/TestAfterEdit.java OTHER-CHECKOUT [pairs, 3 by default]

static final String EDITED_FILE = "lib/bench/net/nemesis/Fates.java";
static final String STATEMENT = "lossProbability = probability;";
static final Pattern TIME = Pattern.compile("(\\d+)m([\\d.]+)s");

record Pair(double theirs, double ours) {}

void main(String... args) throws Exception {
    if (args.length == 0) {
        System.err.println("Usage: lib/bin/jbang tests/benchmarks/TestAfterEdit.java OTHER-CHECKOUT [PAIRS]");
        System.exit(2);
    }
    int count = args.length > 1 ? Integer.parseInt(args[1]) : 3;
    Path folder = Files.createTempDirectory("test-after-edit");
    Path theirs = builtClone(Path.of(args[0]), folder.resolve("theirs"));
    Path ours = builtClone(Path.of(""), folder.resolve("ours"));
    List<Pair> pairs = new ArrayList<>();
    while (pairs.size() < count) {
        pairs.add(new Pair(secondsAfterEdit(theirs), secondsAfterEdit(ours)));
    }
    IO.println("| median (s) | other checkout (s) | median ratio |");
    IO.println("| ---: | ---: | ---: |");
    IO.println("| %.1f | %.1f | %.2f |".formatted(median(pairs, Pair::ours), median(pairs, Pair::theirs),
            median(pairs, pair -> pair.ours / pair.theirs)));
    run(new ProcessBuilder("rm", "-rf", folder.toString()));
}

double median(List<Pair> pairs, ToDoubleFunction<Pair> metric) {
    return pairs.stream().mapToDouble(metric).sorted().toArray()[pairs.size() / 2];
}

Path builtClone(Path checkout, Path clone) throws Exception {
    run(new ProcessBuilder("git", "clone", "--quiet", checkout.toAbsolutePath().toString(), clone.toString()));
    secondsAfterEdit(clone);
    return clone;
}

double secondsAfterEdit(Path clone) throws Exception {
    Path file = clone.resolve(EDITED_FILE);
    String source = Files.readString(file);
    if (!source.contains(STATEMENT)) {
        throw new IllegalStateException(file + " lacks the statement to edit: " + STATEMENT);
    }
    Files.writeString(file, source.replace(STATEMENT, STATEMENT + " lossProbability += 0;"));
    ProcessBuilder test = new ProcessBuilder("sh", "-c", "lib/bin/jbang tests/AllTests.java FatesTest && times");
    test.environment().put("XDG_CACHE_HOME", clone.resolve(".cache").toString());
    test.environment().remove("MAELSTROM_FULL_BUILD");
    String timesOfChildren = run(test.directory(clone.toFile())).getLast();
    endTraining(clone);
    return TIME.matcher(timesOfChildren).results()
            .mapToDouble(time -> 60 * Double.parseDouble(time.group(1)) + Double.parseDouble(time.group(2))).sum();
}

List<String> run(ProcessBuilder command) throws Exception {
    Process process = command.redirectErrorStream(true).start();
    List<String> output = process.inputReader().readAllLines();
    if (process.waitFor() != 0) {
        throw new IllegalStateException(String.join("\n", output));
    }
    return output;
}

void endTraining(Path clone) {
    for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
        if (process.info().commandLine().orElse("").contains(clone.toString())) {
            process.destroy();
            process.onExit().join();
        }
    }
}
