package bench.cli.test;

import module java.base;
import bench.cli.Subcommand;
import bench.cli.course.Levels;
import bench.cli.course.WorkshopFile;
import bench.course.Catalogue.Challenge;
import bench.run.TestOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code maelstrom test}: Maelstrom's options with its defaults, and our own. */
@Command(name = "test", sortOptions = false, customSynopsis = "maelstrom test --bin FILE [OPTIONS] [-- ARGS]",
        description = {"Runs a test of a node.", "Upstream Maelstrom's options work as they do there, with the same "
                + "defaults."})
public final class TestCommand extends Subcommand {

    @Mixin
    private TestFlags flags;

    @Override
    public Integer call() throws IOException, InterruptedException {
        String bin = flags.requireBin("test", "Missing required option: '--bin=FILE'", context());
        return new TestDispatcher(this, inputFor(bin)).run();
    }

    /** Returns the input of a plain test, unless that would leave a learner at the level of a starter's header. */
    private TestInput inputFor(String bin) throws IOException {
        boolean usesTestLine = !flags.has("--workload") && !flags.isGiven("--scenario");
        Optional<WorkshopFile> file = usesTestLine ? WorkshopFile.in(bin, context()) : Optional.empty();
        if (file.isEmpty()) {
            return new TestInput(new TestInput.Test(), bin, flags, typed());
        }
        Challenge level = file.get().currentLevel(Levels.progress(context()).read());
        return LevelAttempt.of(level, level.headerOf(file.get().path()), flags).toInput(bin, typed(), flags.args);
    }

    /** Returns those options of a test line that choose runs, such as {@code --other-runs}, and define no run. */
    public static List<String> optionsThatChooseRuns(List<String> words) {
        TestFlags flags = TestFlags.parse(words, Path::of);
        return flags.parsedNames().stream()
                .filter(name -> name.equals("--test-count") || flags.search.names().contains(name)).toList();
    }

    /** Unlike {@code CommandReader}, this takes all that a test line may have, such as {@code --engine}. */
    public static TestOptions parse(List<String> words) {
        return parse(words, TestOptions.DEFAULTS);
    }

    /** Parses a test line, and takes what it leaves open from these defaults. */
    public static TestOptions parse(List<String> words, TestOptions defaults) {
        return TestFlags.parse(words, Path::of).test.over(defaults).validated();
    }
}
