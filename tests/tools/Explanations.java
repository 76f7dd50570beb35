//DEPS org.pitest:pitest-command-line:1.31.0
//DEPS org.pitest:pitest-junit5-plugin:1.2.3
//RUNTIME_OPTIONS -XX:+UseSerialGC -XX:TieredStopAtLevel=1

// Measures how well the bench explains a failure. PIT puts bugs into the simple solution of each level, so the faulty
// line is known. Each such mutant gets the test of its level. If it fails, the screen should show a small run, a step
// that executes the mutated line, and the text of that line. No step may contradict the journal.
//
//     lib/bin/jbang tests/tools/Run.java Explanations [levels, 2 to 7b by default]
//
// TraceOracle compares each step with the journal, and the unmutated script must pass each shrunk scenario. A mutant
// that only exceeds a limit on cost gets a profile and no trace, and so counts as a miss. Most of these bugs are
// simple: they fail the quiet run, or abort the test before its first operation. Expect worse results for races, and
// for nodes in other languages.
//
// The screens are written to store/explanations. The exit status is 1 if a mutant is explained worse than in
// tests/baselines/explanations.txt. REWRITE=1 records the levels that were run. Times are printed, but not compared.

import bench.base.io.FileTree;
import bench.base.io.TemporaryFolder;
import bench.course.Solution;

/** 3d has the same solution as 3c. */
static final List<String> LEVELS = List.of("2 3a 3b 3c 3e 4 5a 5b 5c 6a 6b 6c 7a 7b".split(" "));
/** Of one solution, so that the long ones do not decide the result, and the tool takes minutes. */
static final int MAX_MUTANTS = 12;

final Baseline baseline = Baseline.named("explanations");

void main(String... args) throws Exception {
    List<String> rows = new ArrayList<>();
    ExplanationTally total = new ExplanationTally(new ArrayList<>());
    try (TemporaryFolder work = TemporaryFolder.create("explanations");
            TrialProcess trial = new TrialProcess(work.path())) {
        for (String level : args.length > 0 ? List.of(args) : LEVELS) {
            ExplanationTally tally = measure(level, trial, work.path());
            total.cases().addAll(tally.cases());
            rows.add(tally.row(level));
        }
    }
    IO.println("\n" + ExplanationTally.HEAD);
    rows.forEach(IO::println);
    IO.println(total.row("total") + "\n\n" + total.summary() + "\n");
    System.exit(baseline.report(IO::println));
}

ExplanationTally measure(String level, TrialProcess trial, Path work) throws IOException, InterruptedException {
    Path script = Shell.home().resolve(Solution.of(level).script());
    Path screens = Shell.home().resolve("store/explanations").resolve(level);
    FileTree.delete(screens);
    Files.createDirectories(screens);
    List<MutatedClass> mutants = PitEngine.defaultMutantsOf(script, Files.createTempDirectory(work, "originals"));
    List<String> keys = KnownEquivalents.keys(mutants.stream().map(MutatedClass::mutant).toList(),
            List.of(script.getParent()));
    List<ExplanationTally.Case> cases = new ArrayList<>();
    for (int i : sample(mutants.size())) {
        Mutant mutant = mutants.get(i).mutant();
        String subject = level + " " + keys.get(i).replace("\n", " in ");
        Path classes = Files.createTempDirectory(work, "mutant");
        mutants.get(i).putInto(classes);
        Optional<Screen> screen = trial.convict(level, classes).map(Screen::parse);
        if (screen.isPresent()) {
            Path file = Files.writeString(screens.resolve("%02d-line-%d.txt".formatted(i + 1, mutant.line())),
                    String.join("\n", mutant.toString(), mutant.sourceLine(List.of(script.getParent())).strip(), "",
                            screen.get().output()));
            cases.add(new ExplanationTally.Case(mutant, screen.get(), Shell.home().relativize(file)));
            IO.println(cases.getLast().describe());
            baseline.add(subject, cases.getLast().misses());
        } else {
            IO.println("     not detected at level " + level + ": " + mutant);
            baseline.add(subject, ExplanationTally.UNDETECTED);
        }
    }
    baseline.add(level, cases.stream().flatMap(each -> each.errors().stream()).toList());
    return new ExplanationTally(cases);
}

/** The indexes of the mutants to measure. If there are too many, these are evenly spread over the script. */
int[] sample(int mutants) {
    int count = Math.min(mutants, MAX_MUTANTS);
    return IntStream.range(0, count).map(i -> i * mutants / count).toArray();
}
