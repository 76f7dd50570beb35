//DEPS org.pitest:pitest-command-line:1.31.0
//DEPS org.pitest:pitest-junit5-plugin:1.2.3
//RUNTIME_OPTIONS -XX:+UseSerialGC

// Finds out how many small bugs the bench would notice. PIT puts bugs into the compiled scripts, one at a time; such a
// changed script is called a mutant. The commands of devbox.json, and their variants under faults, should convict it
// within 50 seeds. Whoever survives shows a gap in the checks, or a line that makes no difference.
//
//     lib/bin/jbang tests/tools/Run.java Mutants [seeds, 50 by default] [targets: echo, Replica, bench.check.Set ...]
//
// PIT changes one condition, operator or return value, or removes one call. It leaves constants alone, and does not
// remove calls that return a value, such as Map.put, so mutants do not cover every small bug. Each mutant gets an
// official run of each of its levels, then the script's tests in tests/scripts, and then runs with further seeds. The
// files tests/mutants/equivalent*.txt list the mutants that behave like the original, each with the reason.
//
// A target such as 3c mutates a correct node of that level, and lets only the level judge the mutants.
//
// PIT does the same with the checkers, and with what scripts include, and has their tests convict the mutants. Such a
// target is a class without a package (Replica), a package (bench.check.elle), or the beginning of the names of classes
// in one (bench.check.elle.C).
//
// The exit status is 1 if a mutant survives that tests/baselines/mutants.txt does not list, or if an equivalent one
// fails. It is 2 if one survives in a target that the file lacks, so record such a target before you change it.
// REWRITE=1 with 1 seed records the targets that were run. Do that also after you rename a method, because the file has
// the names of methods. Give each new survivor a test, or else write its reason below its line there.
//
// Verdicts are kept in store/mutants, so the command goes on where it was interrupted, unless a source has changed.
// One simulation runs at a time; to use more processors, run the targets side by side.

import bench.program.Cache;

static final String MUTATORS = "DEFAULTS"; // PIT's name for its usual group

void main(String... args) throws Exception {
    ToolArguments arguments = new ToolArguments(args);
    int seeds = arguments.takeNumber().orElse(50);
    if (TestSwitch.REWRITE.isOnForTool() && seeds != 1) {
        System.err.println("The baseline is written with 1 seed, so that it holds for any number of seeds");
        System.exit(2);
    }
    Baseline baseline = Baseline.named("mutants");
    Path store = Shell.home().resolve("store/mutants").resolve(checksumOfSources());
    Map<String, ScriptMutation> targets = new LinkedHashMap<>();
    targets.put("echo", script("echo", store));
    targets.put("unique_ids", script("unique_ids", store));
    targets.put("broadcast", script("broadcast", store, BroadcastTest.class));
    targets.put("counter", script("counter", store, CounterScriptTest.class));
    targets.put("kafka", script("kafka", store, KafkaTest.class));
    targets.put("txn", script("txn", store, TxnTest.class));
    targets.put("records/broadcast", record("broadcast", store, RecordsTest.class, BroadcastRecordTest.class));
    targets.put("records/counter", record("counter", store, CounterRecordTest.class, RecordsTest.class));
    targets.put("records/kafka", record("kafka", store, RecordsTest.class));
    targets.put("records/txn", record("txn", store, RecordsTest.class));
    targets.put("3b", atLevel("3b", "lib/examples/flooding", store));
    targets.put("3c", atLevel("3c", "lib/examples/retry", store));
    targets.put("4", atLevel("4", "counter", store));
    targets.put("5b", atLevel("5b", "lib/examples/owner_logs", store));
    targets.put("6c", atLevel("6c", "lib/examples/atomic_writes", store));
    targets.put("7a", atLevel("7a", "lib/examples/one_store", store));
    Path mutants = Shell.home().resolve("tests/mutants");
    KnownEquivalents ofRecords = KnownEquivalents.in(mutants.resolve("equivalent_records.txt"));
    KnownEquivalents ofLevels = KnownEquivalents.in(mutants.resolve("equivalent_levels.txt"));
    KnownEquivalents ofOthers = KnownEquivalents.in(mutants.resolve("equivalent.txt"));
    List<Tally> tallies = new ArrayList<>();
    for (String name : arguments.restOr(List.copyOf(targets.keySet()))) {
        KnownEquivalents known = name.startsWith("records/") ? ofRecords : name.matches("\\d.?") ? ofLevels : ofOthers;
        tallies.add(targets.containsKey(name)
                ? targets.get(name).run(seeds, MUTATORS, known, IO::println)
                : new CheckerMutation(name, store).run(MUTATORS, known));
        tallies.getLast().addTo(baseline, CheckerMutation.packageOf(name));
    }
    tallies.forEach(tally -> tally.complaints().forEach(IO::println));
    IO.println("\n" + Tally.HEAD);
    tallies.forEach(tally -> IO.println(tally.row()));
    IO.println();
    System.exit(baseline.report(IO::println));
}

/** Covers the bench, the helper and the tests, whose stored verdicts would otherwise hide a step back. */
String checksumOfSources() throws IOException {
    Path baselines = Shell.home().resolve("tests/baselines");
    List<String> contents = new ArrayList<>();
    for (String folder : List.of("lib", "tests")) {
        try (Stream<Path> files = Files.walk(Shell.home().resolve(folder))) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                if (!file.startsWith(baselines) && !file.toString().endsWith(".md")) {
                    contents.add(Files.readString(file, StandardCharsets.ISO_8859_1));
                }
            }
        }
    }
    return Cache.key(contents);
}

ScriptMutation script(String name, Path store, Class<?>... tests) {
    return new ScriptMutation(name, List.of(file(name)), names(tests), store);
}

/** Mutates a correct node, to see what a level lets through. */
ScriptMutation atLevel(String level, String script, Path store) {
    String type = Path.of(script).getFileName().toString();
    return new ScriptMutation(type, List.of(file(script)), List.of(), store.resolve(level)).atLevel(level);
}

/** The records have the same names as the scripts at the top. */
ScriptMutation record(String name, Path store, Class<?>... tests) {
    return new ScriptMutation(name, List.of(file("lib/records/" + name)), names(tests), store.resolve("records"));
}

List<String> names(Class<?>... tests) {
    return Stream.of(tests).map(Class::getName).toList();
}

Path file(String script) {
    return Shell.home().resolve(script + ".java");
}
