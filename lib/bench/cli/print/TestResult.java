package bench.cli.print;

import module java.base;
import bench.check.Status;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;
import bench.report.FinishedRun;
import bench.run.result.Figures;
import bench.run.storage.Store;

/**
 * How a program did in a test, for tables and for files that other tools read.
 *
 * @param test    a level such as 3c, or the options of a test
 * @param program what runs a node, as it is shown
 * @param engine  what judged it; empty if the test did not begin
 * @param story   what went wrong, in lines, the first of which says it in a sentence; of a valid test its warning,
 *                mostly empty
 * @param time    how long it took, in real time
 * @param store   the folder of the run that decided the verdict
 * @param results what its {@code results.edn} says; nothing if there is none
 * @param figures those of the official run
 * @param search  the randomized runs, if the test has any
 */
public record TestResult(String test, String program, String engine, Status ending, List<String> story, Duration time,
                         Optional<Path> store, EdnMap results, Figures figures, Optional<Search> search) {

    /** @param runs how many randomized runs have ended */
    public record Search(long seed, int runs) {
    }

    /** That of a test without a run. */
    public TestResult(String test, String program, String engine, Status ending, List<String> story, Duration time) {
        this(test, program, engine, ending, story, time, Optional.empty(), EdnMap.NONE, Figures.NONE, Optional.empty());
    }

    /** Takes the stories of the run, or else the complaint: that of a valid run is its warning. */
    public static TestResult of(String test, String program, String engine, Status ending, String complaint,
                                Duration time, Optional<Path> store, Optional<FinishedRun> run) {
        List<String> story = new ArrayList<>();
        if (ending == Status.INVALID && run.filter(each -> each.ending() == Status.BROKEN).isPresent()) {
            complaint.lines().forEach(story::add); // says why an unfinished run is invalid
        }
        if (ending != Status.VALID) {
            run.stream().flatMap(each -> each.stories().stream()).forEach(each -> {
                story.addAll(each.text());
                story.addAll(each.hint());
            });
        }
        if (story.isEmpty()) {
            complaint.lines().forEach(story::add);
        }
        if (story.isEmpty() && ending != Status.VALID) {
            story.add("The test ended as " + ending + ".");
        }
        return new TestResult(test, program, engine, ending, story, time, store,
                run.map(FinishedRun::results).orElse(EdnMap.NONE),
                run.map(FinishedRun::figures).orElse(Figures.NONE), Optional.empty());
    }

    /** The result of a test that never began. */
    public static TestResult refused(String test, String program, Exception why) {
        String reason = why instanceof IOException e ? Store.reason(e) : Objects.toString(why.getMessage(), "" + why);
        return new TestResult(test, program, "", Status.REFUSED, reason.lines().toList(), Duration.ZERO);
    }

    /** The same with these figures, and this search. */
    public TestResult with(Figures others, Optional<Search> ran) {
        return new TestResult(test, program, engine, ending, story, time, store, results, others, ran);
    }

    /** This result as that of another test, which need not run because it would end in the same way. */
    public TestResult as(String other) {
        return new TestResult(other, program, engine, ending, story, Duration.ZERO, store, results, figures, search);
    }

    /** For scripts. Figures that the test does not have are null. */
    public Map<Keyword, Object> toMap() {
        Map<Keyword, Object> map = Keyword.map("test", test, "program", program, "engine", engine.isEmpty() ? null
                : engine,
                "verdict", ending, "exit-status", ending.status(), "seconds", time.toMillis() / 1e3,
                "story", story, "msgs-per-op", figures.msgsPerOp(), "median-ms", figures.medianMillis(),
                "max-ms", figures.maxMillis(), "ok-fraction", figures.okFraction(),
                "store", store.map(Path::toString).orElse(null));
        search.ifPresent(ran -> map.putAll(Keyword.map("search-seed", ran.seed(), "randomized-runs", ran.runs())));
        return map;
    }

    public boolean isValid() {
        return ending == Status.VALID;
    }
}
