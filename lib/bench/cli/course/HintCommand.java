package bench.cli.course;

import module java.base;
import bench.check.Status;
import bench.cli.Subcommand;
import bench.cli.options.Completions;
import bench.course.Catalogue;
import bench.course.Lesson;
import bench.course.Progress;
import bench.report.FinishedRun;
import bench.report.StoredRun;
import bench.report.explain.Story;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** {@code maelstrom hint}: the next hint for a level, and what the last failing run says about itself. */
@Command(name = "hint", description = "Shows the next hint for a level, by default the level that you tried last.")
public final class HintCommand extends Subcommand {

    @Parameters(arity = "0..1", paramLabel = "LEVEL", completionCandidates = Completions.OfLevels.class,
            description = "A level such as 3c or broadcast-fault-tolerant.")
    private String level;

    @Override
    public Integer call() throws IOException {
        Progress progress = Progress.in(context());
        Optional<StoredRun> latest = StoredRun.latest(context().absoluteFolder().resolve("store"));
        Optional<FinishedRun> failure = latest.isEmpty() ? Optional.empty() : failureOf(latest.get());
        Optional<Catalogue.Challenge> challenge = level == null ? suggested(latest, failure, progress)
                : Optional.of(Catalogue.require(level));
        failure.filter(run -> challenge.isEmpty() || challenge.get().workload().equals(run.workload()))
                .ifPresent(this::print);
        challenge.ifPresentOrElse(each -> hint(each.level(), progress), () -> context().out().println(
                "No level has the workload " + failure.orElseThrow().workload() + ", so there is no other hint."));
        return ExitCode.OK;
    }

    /** Of the last run's workload, the level tried last, or else the first not passed; none if no level has it. */
    private Optional<Catalogue.Challenge> suggested(Optional<StoredRun> latest, Optional<FinishedRun> failure,
                                                    Progress progress) throws IOException {
        List<Catalogue.Challenge> all = Catalogue.levels();
        List<Catalogue.Challenge> fitting = all.stream()
                .filter(each -> latest.isEmpty() || each.workload().equals(latest.get().workload())).toList();
        List<Catalogue.Challenge> levels = fitting.isEmpty() && failure.isEmpty() ? all : fitting;
        return levels.stream().filter(each -> each.level().equals(progress.last())).findFirst()
                .or(() -> levels.stream().filter(each -> !progress.passed().containsKey(each.level())).findFirst())
                .or(() -> levels.stream().reduce((_, last) -> last));
    }

    private void hint(String of, Progress progress) {
        Lesson lesson = Lesson.of(of);
        int shown = progress.hints().getOrDefault(of, 0);
        List<String> hints = lesson.hints();
        if (shown < hints.size()) {
            print("Hint %d of %d for %s, %s:".formatted(shown + 1, hints.size(), of, lesson.title()),
                    hints.subList(shown, shown + 1));
            progress.withHint(of, shown + 1).keepIn(context());
        } else {
            print("All hints for %s, %s:".formatted(of, lesson.title()),
                    hints.stream().map(hint -> "- " + hint.indent(2).strip()).toList());
        }
    }

    /** What went wrong in a run, if that can be told. */
    private static Optional<FinishedRun> failureOf(StoredRun run) throws IOException {
        return Optional.of(run.read()).filter(each -> each.ending() != Status.VALID && !each.stories().isEmpty());
    }

    private void print(FinishedRun failure) {
        Story story = failure.stories().getFirst();
        print("The last run: " + story.title(), story.hint().isEmpty() ? story.lines() : story.hint());
    }

    private void print(String title, List<String> texts) {
        context().out().println(context().out().fitted(title, 2));
        texts.forEach(text -> context().out().println(context().out().paragraph(text.indent(2).stripTrailing(), 2)));
        context().out().println();
    }
}
