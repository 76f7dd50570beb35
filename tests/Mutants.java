///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS org.junit.jupiter:junit-jupiter:6.1.3
//DEPS tools.jackson.core:jackson-databind:3.2.4
//DEPS info.picocli:picocli:4.7.7
//DEPS org.fressian:fressian:0.6.6
//DEPS io.github.java-diff-utils:java-diff-utils:4.18
//DEPS org.junit.platform:junit-platform-launcher:6.1.3
//DEPS org.pitest:pitest-command-line:1.30.2
//DEPS org.pitest:pitest-junit5-plugin:1.2.3
//SOURCES mutants/*.java
//SOURCES bench/check/*Test.java
//SOURCES differential/*.java
//SOURCES lib/ConversationsTest.java
//SOURCES lib/Helper*Test.java
//SOURCES lib/ReplicaTest.java
//SOURCES lib/RhythmTest.java
//SOURCES scripts/BroadcastRecordTest.java
//SOURCES scripts/BroadcastTest.java
//SOURCES scripts/CounterRecordTest.java
//SOURCES scripts/CounterScriptTest.java
//SOURCES scripts/KafkaTest.java
//SOURCES scripts/RecordsTest.java
//SOURCES scripts/TxnTest.java
//SOURCES support/BroadcastPromise.java
//SOURCES support/CasesFile.java
//SOURCES support/Command.java
//SOURCES support/CounterPromise.java
//SOURCES support/HandHeldNode.java
//SOURCES support/Histories.java
//SOURCES support/HistoryBuilder.java
//SOURCES support/ScriptPromise.java
//SOURCES support/Scripts.java
//SOURCES support/Explainer.java
//SOURCES support/Shell.java
//SOURCES support/MissingTool.java
//SOURCES support/Specimen.java
//SOURCES support/Talker.java
//SOURCES support/TestSwitch.java
//SOURCES ../lib/Maelstrom.java
//SOURCES ../lib/Replica.java
//SOURCES ../lib/Rhythm.java
//SOURCES ../lib/bench/*.java
//SOURCES ../lib/bench/**/*.java
//RUNTIME_OPTIONS -XX:+UseSerialGC

// Finds out how many small bugs the bench would notice. PIT puts bugs into the compiled scripts, one at a time; such a
// changed script is called a mutant. The commands of devbox.json, and their variants under faults, should convict it
// within 50 seeds. Whoever survives shows a gap in the checks, or a line that makes no difference.
//
//     lib/bin/jbang tests/Mutants.java [seeds, 50 by default] [only these targets: echo, Replica, bench.check.Set ...]
//
// A target such as 3c mutates a correct node of that level, and lets only the level judge the mutants.
//
// PIT does the same with the checkers, and with what scripts include, and has their tests convict the mutants. Such a
// target is a class without a package (Replica), a package (bench.check.elle), or the beginning of the names of classes
// in one (bench.check.elle.C).
//
// Verdicts are kept in store/mutants, so the command goes on where it was interrupted. Delete that folder when the
// bench has changed. One simulation runs at a time; to use more processors, run the targets side by side.

static final String MUTATORS = "DEFAULTS"; // PIT's name for its usual group

void main(String... args) throws Exception {
    int seeds = args.length > 0 ? Integer.parseInt(args[0]) : 50;
    Path store = Shell.home().resolve("store/mutants");
    Map<String, ScriptMutation> targets = new LinkedHashMap<>();
    targets.put("echo", script("echo", store));
    targets.put("unique_ids", script("unique_ids", store));
    targets.put("broadcast", script("broadcast", store, "BroadcastTest"));
    targets.put("counter", script("counter", store, "CounterScriptTest"));
    targets.put("kafka", script("kafka", store, "KafkaTest"));
    targets.put("txn", script("txn", store, "TxnTest"));
    targets.put("records/broadcast", record("broadcast", store, "RecordsTest", "BroadcastRecordTest"));
    targets.put("records/counter", record("counter", store, "CounterRecordTest", "RecordsTest"));
    targets.put("records/kafka", record("kafka", store, "RecordsTest"));
    targets.put("records/txn", record("txn", store, "RecordsTest"));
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
    for (String name : args.length > 1 ? List.of(args).subList(1, args.length) : targets.keySet()) {
        KnownEquivalents known = name.startsWith("records/") ? ofRecords : name.matches("\\d.?") ? ofLevels : ofOthers;
        tallies.add(targets.containsKey(name)
                ? targets.get(name).run(seeds, MUTATORS, known, IO::println)
                : new CheckerMutation(name, store).run(MUTATORS, known));
    }
    tallies.forEach(tally -> tally.complaints().forEach(complaint -> IO.println("✗ " + complaint)));
    IO.println("\n" + Tally.HEAD);
    tallies.forEach(tally -> IO.println(tally.row()));
    System.exit(tallies.stream().allMatch(tally -> tally.complaints().isEmpty()) ? 0 : 1);
}

ScriptMutation script(String name, Path store, String... tests) {
    return new ScriptMutation(name, List.of(file(name)), List.of(tests), store);
}

/** Mutates a correct node, to see what a level lets through. */
ScriptMutation atLevel(String level, String script, Path store) {
    String type = Path.of(script).getFileName().toString();
    return new ScriptMutation(type, List.of(file(script)), List.of(), store.resolve(level)).atLevel(level);
}

/** The records have the same names as the scripts at the top. */
ScriptMutation record(String name, Path store, String... tests) {
    return new ScriptMutation(name, List.of(file("lib/records/" + name)), List.of(tests), store.resolve("records"));
}

Path file(String script) {
    return Shell.home().resolve(script + ".java");
}
