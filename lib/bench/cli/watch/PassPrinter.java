package bench.cli.watch;

import module java.base;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.cli.course.HintPrinter;
import bench.cli.print.BriefFindings;
import bench.cli.print.FindingPrinter;
import bench.cli.print.Summary;
import bench.course.Catalogue;
import bench.course.Lesson;
import bench.course.Progress;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.run.result.Figures;
import bench.verify.TestResult;

/** Prints the lines with which {@code maelstrom watch} reports a passed level: its verdict, cost and lesson. */
record PassPrinter(TerminalStream out) {

    /**
     * The fraction of an earlier level's messages up to which a solution counts as clearly cheaper. A different seed
     * alone changes the messages per operation by a few percent.
     */
    private static final double CLEARLY_CHEAPER_RATIO = 0.9;

    void printVerdict(Exercise exercise, TestResult result) {
        String passed = "Level " + exercise.level() + " is passed";
        String warning = result.findings().warning();
        if (warning.isEmpty()) {
            out.println(out.good("✓ " + passed + "."));
        } else {
            out.println(out.doubtful("! " + passed + ", with a warning: " + Printable.text(warning)));
        }
    }

    /** Prints what a pass means at a level that the solution of the previous level may pass without an edit. */
    void printRemark(Lesson lesson) {
        int continuationIndent = 0;
        lesson.remarkOnPass().ifPresent(remark -> out.println(out.fitted(remark, continuationIndent)));
    }

    /** Prints the level's closing question, and the chapter of the guide that answers it. */
    void printClosingQuestion(Exercise exercise, Lesson lesson) {
        out.println();
        out.println(out.fitted("Question    " + lesson.closingQuestion(), Summary.LABEL));
        new HintPrinter(exercise.context().withStdout(out)).printGuidePath(lesson);
    }

    /** Prints how much of Raft was checked, which parts of the test could not run, and the fallbacks. */
    void printBriefNotes(Exercise exercise, Explanations findings) {
        printRaftNote(findings);
        new Summary(exercise.context().withStdout(out)).unchecked(BriefFindings.of(findings));
        findings.with(Finding.Kind.FALLBACK).forEach(new FindingPrinter(out)::printAlone);
    }

    void printWarnings(Explanations findings) {
        for (Explanation warning : findings.with(Finding.Severity.WARNING)) {
            out.println(out.fitted("Warning     " + Printable.text(warning.title()), Summary.LABEL));
            if (!warning.repeat().isEmpty()) {
                out.println("Repeat      " + warning.repeat());
            }
        }
    }

    /** Prints how much {@code --invariants raft} was able to check. Prints nothing for a test without that option. */
    private void printRaftNote(Explanations findings) {
        findRaftNote(findings).ifPresent(note -> out.println(out.fitted("Note        " + note.title(), Summary.LABEL)));
    }

    private static Optional<Explanation> findRaftNote(Explanations findings) {
        return findings.ranked().stream()
                .filter(note -> note.finding().is(Code.RAFT_RULES_HELD) || note.finding().is(Code.RAFT_ON_ONE_NODE))
                .findFirst();
    }

    /** Compares the messages of a level with those of the levels that it should improve on, such as 5c with 5b. */
    void printComparisonWithEarlierLevels(String level, Progress progress) {
        Double messages = messagesPerOperation(level, progress);
        if (messages == null) {
            return;
        }
        for (String earlierLevel : Catalogue.COST_COMPARISONS.getOrDefault(level, List.of())) {
            Double earlierMessages = messagesPerOperation(earlierLevel, progress);
            if (earlierLevel.equals(level) || earlierMessages == null) {
                continue;
            }
            String saving = describeSaving(messages, earlierMessages);
            String format = "Compared    %s than your %s, with its %s messages per operation%n";
            out.printf(format, saving, earlierLevel, Figures.digits(earlierMessages));
        }
    }

    /** Returns the cost of the user's last pass of a level, or null if there is no pass or it has no such metric. */
    private static Double messagesPerOperation(String level, Progress progress) {
        Progress.Pass pass = progress.passed().get(level);
        return pass == null ? null : pass.msgsPerOp();
    }

    private static String describeSaving(double messages, double earlierMessages) {
        if (messages >= earlierMessages) {
            return "no cheaper";
        }
        return messages > CLEARLY_CHEAPER_RATIO * earlierMessages ? "hardly cheaper" : "cheaper";
    }

    /**
     * Prints the messages per operation, if there were any. At the levels that count bytes, it adds the bytes and the
     * latency.
     *
     * @param bytes    the bytes per operation of the user's program; 0 if the level does not count them
     * @param ourBytes the bytes per operation of this project's solution; null until they are measured
     */
    void printCost(Figures metrics, double bytes, Double ourBytes) {
        if (metrics.msgsPerOp() != null && metrics.msgsPerOp() > 0) {
            String messages = Figures.digits(metrics.msgsPerOp()) + " messages";
            String size = bytes == 0 ? "" : " and " + Figures.digits(bytes) + " bytes";
            String ourSize = ourBytes == null || bytes == 0 ? "" : " (ours: " + Figures.digits(ourBytes) + " bytes)";
            out.println("Cost        " + messages + size + " per operation" + ourSize);
        }
        if (bytes > 0 && metrics.maxMillis() != null) {
            String median = Figures.digits(metrics.medianMillis());
            String max = Figures.digits(metrics.maxMillis());
            out.printf("Latency     median %s ms, at most %s ms%n", median, max);
        }
    }
}
