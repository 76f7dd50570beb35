package bench.cli.scorecard;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.discover.Submission;
import bench.course.grade.Grade;
import bench.course.grade.Scorecard;
import bench.verify.TestResult;

/**
 * Prints the grades of one repository as they arrive, with a row for each program and level, and then a summary.
 */
final class ScorecardPrinter extends NotePrinter {

    private final TerminalStream out;
    private final GradeTable table;

    /** The programs that could not be run, by reason. All programs of a project that does not build share a reason. */
    private final Map<Refusal, Set<String>> refusedPrograms = new LinkedHashMap<>();

    /** Why a program could not be run, in lines, with the mark of its grade. */
    private record Refusal(String mark, List<String> reason) {}

    /**
     * @param repository   the top folder of the repository
     * @param engineOption the user's {@code --engine} with its value, if any, for the commands that repeat a test
     */
    ScorecardPrinter(Context context, Path repository, List<String> engineOption) {
        super(context);
        this.out = context.out();
        this.table = new GradeTable(context, repository, engineOption);
    }

    /** Prints the headings of the table. */
    @Override
    public void found(List<Submission> programs) {
        out.println(table.headings());
    }

    /** Prints the row of a grade. A program that could not be run has no row, and is listed in the summary instead. */
    @Override
    public void graded(Grade grade) throws IOException {
        super.graded(grade);
        if (!grade.result().hasBegun()) {
            Refusal refusal = new Refusal(GradeTable.mark(grade), grade.result().explanationLines());
            refusedPrograms.computeIfAbsent(refusal, _ -> new LinkedHashSet<>()).add(grade.submission().shown());
        } else {
            out.println(table.row(grade));
        }
    }

    /** Prints what follows the table: the sources of published results, programs that could not run, and the score. */
    void printSummary(Scorecard card) {
        if (!out.isTerminal()) { // only the Markdown table has the column "best published"
            printSourcesOfPublished(card);
        }
        refusedPrograms.forEach(this::printRefusal);
        printScore(card);
    }

    private void printSourcesOfPublished(Scorecard card) {
        SortedSet<String> sources = new TreeSet<>();
        for (Grade grade : card.grades()) {
            Optional<Catalogue.Published> best = GradeTable.bestPublished(grade.level());
            if (grade.result().hasBegun() && best.isPresent()) {
                sources.add(grade.level().level() + " by " + best.get().owner() + "/" + best.get().repository());
            }
        }
        if (!sources.isEmpty()) {
            out.printf(
                    "%nBest published: msgs-per-op on upstream Maelstrom, as reported on GitHub for %s.%n",
                    String.join(", and for ", sources));
        }
    }

    private void printRefusal(Refusal refusal, Set<String> programs) {
        String names = String.join(", ", programs);
        out.printf("%n%s %s could not be run:%n%s%n", refusal.mark, names, String.join("\n", refusal.reason));
    }

    /**
     * Prints all levels with their marks in one line, to be pasted into a chat. A dot marks a level without a program.
     */
    private void printScore(Scorecard card) {
        List<String> levels = new ArrayList<>();
        for (Challenge level : Catalogue.challenges()) {
            String mark = card.bestGrade(level).map(GradeTable::mark).orElse("·");
            levels.add(mark + level.level());
        }
        String engines =
                card.results().stream()
                        .filter(TestResult::hasBegun)
                        .map(TestResult::engine)
                        .distinct()
                        .collect(Collectors.joining(", "));

        String onEngines = engines.isEmpty() ? "" : " (" + engines + ")";
        int passed = card.passedLevels().size();
        String marks = String.join(" ", levels);
        out.printf("%nGossip Glomers, %d of %d levels%s: %s%n", passed, levels.size(), onEngines, marks);
    }
}
