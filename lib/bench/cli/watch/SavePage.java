package bench.cli.watch;

import module java.base;
import bench.base.text.Printable;
import bench.cli.course.HintPrinter;
import bench.cli.print.Block;
import bench.cli.print.Block.Tone;
import bench.cli.print.BriefFindings;
import bench.cli.print.Page;
import bench.cli.print.PagePrinter.Medium;
import bench.cli.watch.CourseState.Phase;
import bench.cli.watch.CourseState.Trigger;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.Lesson;
import bench.course.Progress;
import bench.course.Solution;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.run.result.Figures;
import bench.verify.TestResult;

/**
 * Writes the page about the latest save in {@code maelstrom watch}. A screen draws this page again after every event,
 * and a console prints it once when the test has ended.
 *
 * @param medium on a console the end of the page is in view, and on a screen its beginning
 */
record SavePage(CourseState state, Medium medium) {

    static final String LAST_LEVEL = "This is the last level.";

    /**
     * The fraction of an earlier level's messages up to which a solution counts as clearly cheaper. A different seed
     * alone changes the messages per operation by a few percent.
     */
    private static final double CLEARLY_CHEAPER_RATIO = 0.9;

    /** Returns the page of the latest save, whether or not its test has ended. It names the keys that lead on. */
    Page current() {
        if (state.phase() == Phase.NOT_STARTED) {
            String format = "Level %s is not started. Edit %s. Each save tests it.";
            return Page.builder().line(format.formatted(state.exercise.level(), state.exercise.fileName())).build();
        }
        if (!state.isTesting) {
            return outcome(offerKeys());
        }
        if (state.earlyFailure.isPresent()) {
            return state.earlyFailure.get();
        }
        if (state.trigger == Trigger.RERUN_KEY && state.error.isEmpty() && state.lastTest.isPresent()) {
            return details(); // the user has asked for details, so those of the last test bridge the wait
        }
        return testingNotice();
    }

    Page testingNotice() {
        return Page.builder().line(Tone.DIM, "Testing " + state.exercise.fileName() + " …").build();
    }

    /** Returns what stays in the terminal if the user quits now. No key can be offered there. */
    Page afterQuitting() {
        if (state.isTesting && state.earlyFailure.isPresent()) {
            return state.earlyFailure.get();
        }
        return state.error.isEmpty() && state.lastTest.isEmpty() ? Page.EMPTY : outcome(Page.EMPTY);
    }

    /** Returns the whole page of the last test, and how its metrics have changed. */
    Page details() {
        Page.Builder page = Page.builder().add(state.lastTest.orElseThrow().page().details(medium));
        if (medium == Medium.SCREEN) {
            page.add(state.notices); // a console has printed them as they came
        }
        return result().isValid() ? page.build() : page.add(changes()).build(); // the lesson of a pass has them
    }

    private Page outcome(Page keys) {
        if (state.error.isPresent()) {
            return Page.builder().line(Printable.lines(state.error.get())).build();
        }
        if (!result().isValid()) {
            return state.wantsDetails ? details() : briefFailure().then(keys);
        }

        Page pass = pass().then(keys);
        if (!state.wantsDetails) {
            return pass;
        }
        return medium == Medium.SCREEN
                ? Page.builder().add(pass).gap().add(details()).build()
                : Page.builder().add(details()).gap().add(pass).build();
    }

    /** Names the key for the next level after a pass, or the key for all steps if a failure lacks some. */
    private Page offerKeys() {
        Page.Builder page = Page.builder();
        if (state.phase() == Phase.PASSES) {
            if (state.exercise.level().equals(Catalogue.LAST_OF_FLY_IO)) {
                page.line("It was fly.io's last one.");
            }
            Optional<String> next = state.exercise.challenge().next().map(Challenge::level);
            page.line(
                    next.isEmpty()
                            ? LAST_LEVEL
                            : "Press n for level %s, %s.".formatted(next.get(), Lesson.of(next.get()).title()));
        } else if (state.lastTest.flatMap(test -> test.page().brief().abridgedTrace()).isPresent()) {
            page.line("Press w for all steps, with their code.");
        }
        return page.build();
    }

    private TestResult result() {
        return state.lastResult().orElseThrow();
    }

    private Page changes() {
        return state.resultBefore.map(before -> Changes.inMetrics(before, result())).orElse(Page.EMPTY);
    }

    /** Returns the headline, the trace and the code of a failure. Its metrics matter only if it has missed a limit. */
    private Page briefFailure() {
        Page brief = state.lastTest.orElseThrow().page().brief();
        Page.Builder page = Page.builder().add(brief).fallbacks(result().findings());
        return result().hasMissedLimit() ? page.add(changes()).build() : page.build();
    }

    // ---- a pass ----

    /** Returns the verdict of a passed level, its cost and its lesson. */
    private Page pass() {
        Exercise exercise = state.exercise;
        Lesson lesson = exercise.lesson();
        Explanations findings = result().findings();
        Page.Builder page = Page.builder();

        String passed = "Level " + exercise.level() + " is passed";
        if (findings.warning().isEmpty()) {
            page.line(Tone.GOOD, "✓ " + passed + ".");
        } else {
            page.line(Tone.DOUBTFUL, "! " + passed + ", with a warning: " + Printable.text(findings.warning()));
        }
        // The solution of the previous level may pass some levels without an edit. The remark says what that means.
        lesson.remarkOnPass().ifPresent(remark -> page.add(new Block.Prose(Tone.PLAIN, remark, /* indent= */ 0)));
        for (Explanation warning : findings.with(Finding.Severity.WARNING)) {
            page.fact("Warning", Printable.text(warning.title()));
            if (!warning.repeat().isEmpty()) {
                page.verbatim("Repeat", warning.repeat());
            }
        }

        addCost(page, lesson.solution());
        addComparisonWithEarlierLevels(page);
        page.add(changes());

        findings.ranked().stream().filter(SavePage::qualifiesPass).forEach(note -> page.note(note.title()));
        page.unchecked(BriefFindings.of(findings)).fallbacks(findings);
        page.gap().fact("Question", lesson.closingQuestion());
        return page.add(new HintPrinter(exercise.context()).guidePath(lesson)).build();
    }

    /** Whether a pass shows this note: on requests that timed out, or on what {@code --invariants raft} has checked. */
    private static boolean qualifiesPass(Explanation note) {
        return Stream.of(Code.REQUESTS_TIMED_OUT, Code.RAFT_RULES_HELD, Code.RAFT_ON_ONE_NODE)
                .anyMatch(note.finding()::is);
    }

    /**
     * Adds the messages per operation, if there were any. At the levels that count bytes, it adds the latency and the
     * bytes, beside those of our solution as soon as these have been measured.
     */
    private void addCost(Page.Builder page, Solution solution) {
        Figures metrics = result().figures();
        double bytes = state.countedBytes();
        TestResult ours = state.referenceResults.get(solution);
        if (metrics.msgsPerOp() != null && metrics.msgsPerOp() > 0) {
            String messages = Figures.digits(metrics.msgsPerOp()) + " messages";
            String size = bytes == 0 ? "" : " and " + Figures.digits(bytes) + " bytes";
            String ourSize =
                    ours == null || bytes == 0 ? "" : " (ours: " + Figures.digits(ours.bytesPerOperation()) + " bytes)";
            page.fact("Cost", messages + size + " per operation" + ourSize);
        }
        if (bytes > 0 && metrics.maxMillis() != null) {
            String median = Figures.digits(metrics.medianMillis());
            page.fact("Latency", "median %s ms, at most %s ms".formatted(median, Figures.digits(metrics.maxMillis())));
        }
    }

    /** Compares the messages of a level with those of the levels that it should improve on, such as 5c with 5b. */
    private void addComparisonWithEarlierLevels(Page.Builder page) {
        String level = state.exercise.level();
        Double messages = messagesPerOperation(level);
        if (messages == null) {
            return;
        }
        for (String earlierLevel : Catalogue.COST_COMPARISONS.getOrDefault(level, List.of())) {
            Double earlierMessages = messagesPerOperation(earlierLevel);
            if (earlierLevel.equals(level) || earlierMessages == null) {
                continue;
            }
            String saving = describeSaving(messages, earlierMessages);
            String format = "%s than your %s, with its %s messages per operation";
            page.fact("Compared", format.formatted(saving, earlierLevel, Figures.digits(earlierMessages)));
        }
    }

    /** Returns the cost of the user's last pass of a level, or null if there is no pass or it has no such metric. */
    private Double messagesPerOperation(String level) {
        Progress.Pass pass = state.progress.passed().get(level);
        return pass == null ? null : pass.msgsPerOp();
    }

    private static String describeSaving(double messages, double earlierMessages) {
        if (messages >= earlierMessages) {
            return "no cheaper";
        }
        return messages > CLEARLY_CHEAPER_RATIO * earlierMessages ? "hardly cheaper" : "cheaper";
    }
}
