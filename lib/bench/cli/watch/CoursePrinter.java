package bench.cli.watch;

import module java.base;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.cli.print.FindingPrinter;
import bench.cli.print.ProfilePrinter;
import bench.cli.print.Summary;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.Lesson;
import bench.course.Progress;
import bench.course.Solution;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.cost.ProfileFile;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.run.result.Figures;
import bench.run.result.Judge;
import bench.verify.TestResult;

/** Prints what {@code maelstrom watch} says between tests. */
record CoursePrinter(TerminalStream out) {

    private static final String ROW = "%-32s %8s %8s%n";

    /** Another seed alone changes the messages per operation by some percent. */
    private static final double CLEARLY_CHEAPER = 0.9;

    /** The lines that say how to build and test a script. They would fill its first page. */
    private static final Pattern DIRECTIVES =
            Pattern.compile("(?m)^//(?:/usr|[A-Z]| test(?: \\d\\w?)?:| maelstrom (?:test|challenge)).*\\R");

    void statement(Exercise exercise) {
        Lesson lesson = Lesson.of(exercise.level());
        out.println(out.reflowed(lesson.heading() + "\n\n" + lesson.statement()));
    }

    void testing(String what) {
        out.println(out.dim("Testing " + what + " …"));
    }

    void passed(Exercise exercise, TestResult result) {
        String passed = "Level " + exercise.level() + " is passed";
        String warning = result.findings().warning();
        out.println(
                warning.isEmpty()
                        ? out.good("✓ " + passed + ".")
                        : out.doubtful("! " + passed + ", with a warning: " + Printable.text(warning)));
    }

    void warnings(Explanations findings) {
        for (Explanation warning : findings.with(Finding.Severity.WARNING)) {
            out.println(out.fitted("Warning     " + Printable.text(warning.title()), Summary.LABEL));
        }
    }

    /** Says how much {@code --invariants raft} has recognized. Returns false if the test did not have that option. */
    boolean raftNote(Explanations findings) {
        Optional<Explanation> note =
                findings.ranked().stream()
                        .filter(each ->
                                each.finding().is(Code.RAFT_RULES_HELD) || each.finding().is(Code.RAFT_ON_ONE_NODE))
                        .findFirst();
        note.ifPresent(each -> out.println(out.fitted("Note        " + each.title(), Summary.LABEL)));
        return note.isPresent();
    }

    /** Compares the pass of a level with those of the levels that it is meant to make cheaper. */
    void earlierCosts(String level, Progress progress) {
        for (String earlier : Catalogue.COST_COMPARISONS.getOrDefault(level, List.of())) {
            if (!earlier.equals(level)
                    && messagesAt(level, progress) instanceof Double now
                    && messagesAt(earlier, progress) instanceof Double before) {
                String verdict =
                        now >= before ? "no cheaper" : now > CLEARLY_CHEAPER * before ? "hardly cheaper" : "cheaper";
                out.printf(
                        "Compared    %s than your %s, with its %s messages per operation%n",
                        verdict, earlier, Figures.digits(before));
            }
        }
    }

    private static Double messagesAt(String level, Progress progress) {
        return progress.passed().get(level) instanceof Progress.Pass pass ? pass.msgsPerOp() : null;
    }

    /** @param ourBytes those of our solution; null until they are measured */
    void cost(Figures figures, double bytes, Double ourBytes) {
        if (figures.msgsPerOp() != null && figures.msgsPerOp() > 0) {
            String size = bytes == 0 ? "" : " and " + Figures.digits(bytes) + " bytes";
            String ours = ourBytes == null || bytes == 0 ? "" : " (ours: " + Figures.digits(ourBytes) + " bytes)";
            out.println(
                    "Cost        "
                            + Figures.digits(figures.msgsPerOp())
                            + " messages"
                            + size
                            + " per operation"
                            + ours);
        }
        if (bytes > 0 && figures.maxMillis() != null) {
            out.printf(
                    "Latency     median %s ms, at most %s ms%n",
                    Figures.digits(figures.medianMillis()), Figures.digits(figures.maxMillis()));
        }
    }

    void next(Exercise exercise) {
        if (exercise.level().equals(Catalogue.LAST_OF_FLY_IO)) {
            out.println("It was fly.io's last one.");
        }
        exercise.next()
                .ifPresentOrElse(
                        next ->
                                out.printf(
                                        "Press n for level %s, %s.%n", next.level(), Lesson.of(next.level()).title()),
                        this::noNextLevel);
    }

    void otherLevel(Exercise saved) {
        out.printf("%s belongs to level %s. To go there, press l and type %<s.%n", saved.fileName(), saved.level());
    }

    void noNextLevel() {
        out.println("This is the last level.");
    }

    void onlyOneSolution() {
        out.println("That key shows nothing at this level. Press s for our solution.");
    }

    void passFirst(Exercise exercise) {
        out.println("Pass level " + exercise.level() + " first. Press h for a hint, or l to choose another level.");
    }

    void solutionIsLocked(Exercise exercise) {
        out.println("Pass level " + exercise.level() + " first, or read all of its hints. Press h for the next one.");
    }

    void offerSolution() {
        out.println("There are no more hints. Press s for our solution.");
    }

    void fixErrorFirst(Exercise exercise) {
        out.println(
                out.fitted(
                        exercise.fileName()
                                + " could not be tested. Fix the first error, and save: the "
                                + "others often follow from it. Press r to see it again, or t for the task.",
                        0));
    }

    void earlierVersion(String name) {
        out.println("This run is from an earlier save: " + name + " could not be tested as it is now.");
    }

    void keys() {
        out.print(
                """
                w        the result of the last save, with all of its steps
                r        test again, and show all details
                h        the next hint
                t        the task of this level
                p        what your nodes have printed
                o        open the report in a browser
                l        the list of levels
                c        create the file of this level, if it is missing
                Space    the next page; on a full screen also ↑, ↓, Page Up and Page Down
                n        the next level, after a pass
                q        quit

                After a pass, or after the last hint:
                s        our solution, and its cost beside yours
                d        how our solution differs from that of the previous level
                f        the full solution, at 3e, 5c and 6c
                """);
    }

    void allSteps(Optional<TestResult> last) {
        if (!(last.orElse(null) instanceof TestResult result) || result.findings().problems().isEmpty()) {
            out.println("There is no failure to show.");
            return;
        }
        result.store()
                .filter(_ -> Judge.exceedsOnlyLimits(result.results()))
                .flatMap(ProfileFile::read)
                .ifPresentOrElse(
                        profile -> new ProfilePrinter(out, profile).printFailure(result.findings()),
                        () -> new FindingPrinter(out, FindingPrinter.Medium.PAGER).printWhole(result.findings()));
    }

    void levels(Exercise current, Progress progress) {
        out.println("To go to a level, type its number, such as 3b.");
        for (Challenge each : Catalogue.levels()) {
            Progress.Pass pass = progress.passed().get(each.level());
            String sign = pass == null ? " " : pass.isClean() ? out.good(pass.sign()) : out.doubtful(pass.sign());
            out.printf(
                    "%s %s %-3s %s%s%s%n",
                    each.equals(current.challenge()) ? ">" : " ",
                    sign,
                    each.level(),
                    Lesson.of(each.level()).title(),
                    each.isFlyIos() ? "" : out.dim(" (beyond fly.io)"),
                    pass != null && pass.lacksSearch() ? " (passed without a search)" : "");
        }
    }

    void parts(List<Challenge> levels) {
        out.println("Now type the letter: " + levels.stream().map(Challenge::level).collect(Collectors.joining(", ")));
    }

    void solution(Solution solution, String source) {
        out.println("Our solution for level " + solution.level() + ", " + solution.script() + ":");
        out.println(out.reflowed(DIRECTIVES.matcher(source).replaceAll("").strip()));
    }

    void otherSolutions(Solution solution) {
        solution.buildsOn()
                .ifPresent(level ->
                        out.println(
                                "Press d for what has changed since level "
                                        + level
                                        + (solution.full().isPresent() ? ", or f for the full solution." : ".")));
    }

    void changes(String earlierLevel, List<String> diff) {
        out.println(
                diff.isEmpty()
                        ? "The solution of level " + earlierLevel + " passes this level, too."
                        : String.join("\n", diff));
    }

    void comparison(Progress.Pass own, TestResult ours) {
        if (!ours.isValid()) {
            out.println(out.bad("Our solution did not pass here: " + Printable.text(ours.story().getFirst())));
            return;
        }
        out.printf(ROW, "Official run of level " + ours.test(), "yours", "ours");
        out.printf(ROW, "engine", own.engine(), ours.engine());
        row("server messages per operation", own.msgsPerOp(), ours.figures().msgsPerOp());
        row("median latency (ms)", own.medianMillis(), ours.figures().medianMillis());
        row("largest latency (ms)", own.maxMillis(), ours.figures().maxMillis());
    }

    /** Leaves out a metric that the workload does not have. */
    private void row(String metric, Double own, Double ours) {
        if (own != null && ours != null) {
            out.printf(ROW, metric, Figures.digits(own), Figures.digits(ours));
        }
    }
}
