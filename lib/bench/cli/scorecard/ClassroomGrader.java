package bench.cli.scorecard;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.Context;
import bench.base.os.Children;
import bench.base.shell.Words;
import bench.base.term.Printable;
import bench.base.term.StatusLine.ProgressBar;
import bench.check.Status;
import bench.cli.test.TestProcess;
import bench.course.Catalogue.Challenge;
import bench.course.Catalogue;
import bench.course.OwnTest;
import bench.course.discover.Submission;
import bench.course.discover.SubmissionFinder;
import bench.program.Builder;
import bench.report.ClassroomTable;
import bench.verify.TestResult;

/**
 * Judges the programs of many people, who have a folder each. Every test is a process of its own and has limited time,
 * so no program can keep the others from their results.
 */
final class ClassroomGrader {

    private final Context context;
    private final Builder builder;
    private final TestProcess processes;
    private final List<Challenge> challenges;
    private final List<String> engine;
    private final Duration patience;
    private final Map<String, List<TestResult>> results = new LinkedHashMap<>();
    /** By person, the levels that nobody has judged yet. */
    private final Map<String, Set<String>> waiting = new HashMap<>();
    private int judged;
    private int failures;

    /**
     * @param engine   the words that choose one, or none
     * @param patience how long a test may take, in real time
     */
    ClassroomGrader(Builder builder, TestProcess processes, List<String> engine, Duration patience) {
        this.context = builder.context();
        this.builder = builder;
        this.processes = processes;
        this.challenges = Catalogue.challenges();
        this.engine = engine;
        this.patience = patience;
    }

    /** Runs each program on its levels, as many at a time as there are processors. */
    void judge(Map<String, Path> people) throws InterruptedException {
        List<Runnable> work = new ArrayList<>();
        for (String person : people.keySet()) {
            results.put(person, new ArrayList<>());
            try {
                SubmissionFinder finder = new SubmissionFinder(builder, people.get(person));
                List<Submission> programs = finder.find();
                finder.notes().forEach(note -> context.err().println("Note: " + Printable.lines(note)));
                require(!programs.isEmpty(), "No program for any level was found.");
                programs.forEach(program -> work.add(() -> judge(person, program)));
                waiting.put(person, programs.stream().flatMap(program -> program.levels().stream())
                        .map(Challenge::level).collect(Collectors.toCollection(TreeSet::new)));
            } catch (IOException | RuntimeException e) {
                add(person, TestResult.refused("programs", person, e));
            }
        }
        ProgressBar progress = new ProgressBar(context.err(), Math.max(1, work.size()), "programs");
        try (ExecutorService judges = Executors.newFixedThreadPool(context.processors())) {
            work.forEach(each -> judges.submit(() -> {
                each.run();
                show(progress);
            }));
        }
        progress.clear();
    }

    private synchronized void show(ProgressBar progress) {
        progress.update(++judged, failures);
    }

    private void judge(String person, Submission program) {
        String shown = person + "/" + program.shown();
        TestResult refused = program.refusedAt(program.levels().getFirst(), shown).orElse(null);
        for (Challenge level : program.levels()) {
            TestResult result;
            try {
                result = refused != null ? refused.as(level.level()) : processes.run(Path.of(""),
                        new Words(OwnTest.ofLevel(level, program.file())).with(level.requireOption()).with(engine)
                                .startingWith("test", "--grade", "--bin", program.bin()),
                        patience, level.level(), shown);
            } catch (IOException | RuntimeException e) { // whatever it is, the others must get their results
                result = TestResult.refused(level.level(), shown, e);
            } catch (InterruptedException e) {
                return; // the bench ends
            }
            refused = result.store().isEmpty() && !result.ending().isJudged() ? result : null;
            add(person, result);
        }
    }

    /** Keeps the table up to date, because a page may show it. */
    private synchronized void add(String person, TestResult result) {
        if (Children.ending()) {
            return; // somebody has pressed Ctrl-C, which also ended this test
        }
        results.get(person).add(result);
        Optional.ofNullable(waiting.get(person)).ifPresent(levels -> levels.remove(result.test()));
        failures += result.isValid() ? 0 : 1;
        try {
            table().write(context.absoluteFolder());
        } catch (IOException e) {
            // The table is printed all the same.
        }
    }

    synchronized List<TestResult> results() {
        return results.values().stream().flatMap(List::stream).toList();
    }

    synchronized ClassroomTable table() {
        return new ClassroomTable(challenges.stream().map(Challenge::level).toList(),
                results.entrySet().stream().map(entry -> person(entry.getKey(), entry.getValue())).toList());
    }

    /** One program that passes a level is enough. */
    private ClassroomTable.Person person(String name, List<TestResult> own) {
        Map<String, Status> endings = new LinkedHashMap<>();
        TestResult failure = null;
        for (Challenge level : challenges) {
            Optional<TestResult> best = own.stream().filter(each -> each.test().equals(level.level()))
                    .min(Comparator.comparing(TestResult::ending));
            best.ifPresent(result -> endings.put(level.level(), result.ending()));
            failure = failure == null ? best.filter(result -> !result.isValid()).orElse(null) : failure;
        }
        if (endings.isEmpty() && !own.isEmpty()) {
            failure = own.getFirst(); // there was no test, and it says why
        }
        Set<String> open = new TreeSet<>(waiting.getOrDefault(name, Set.of()));
        return failure == null ? new ClassroomTable.Person(name, endings, "", warning(own), Optional.empty(), open)
                : new ClassroomTable.Person(name, endings, failure.ending() == Status.REFUSED ? "" : failure.test(),
                        Printable.text(failure.story().getFirst()), failure.store(), open);
    }

    private static String warning(List<TestResult> own) {
        return own.stream().filter(result -> result.isValid() && !result.story().isEmpty()).findFirst()
                .map(result -> "Level %s passed with a warning: %s".formatted(result.test(),
                        Printable.text(result.story().getFirst()))).orElse("");
    }
}
