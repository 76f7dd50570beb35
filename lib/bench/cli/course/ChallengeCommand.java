package bench.cli.course;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.shell.Words;
import bench.cli.options.Completions;
import bench.cli.test.TestCommand;
import bench.course.Catalogue.Challenge;
import bench.course.Catalogue;
import bench.course.OwnTest;
import bench.program.Program;
import bench.program.ShellWords;
import bench.run.TestOptions;
import bench.scenario.CommandWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** {@code maelstrom challenge}: fly.io's official test of a level, on any script. */
@Command(name = "challenge", sortOptions = false, customSynopsis = "maelstrom challenge [LEVEL [FILE [OPTIONS]]]",
        description = {"Runs fly.io's official test of a level on a script.",
            "Without a script, it describes the level. Without a level, it lists all levels and marks those that have "
                    + "been passed in this folder. Takes the options of 'test'."})
public final class ChallengeCommand extends TestCommand {

    @Parameters(index = "0", arity = "0..1", paramLabel = "LEVEL",
            completionCandidates = Completions.OfLevels.class,
            description = "A level such as 3d or broadcast-efficient-1.")
    private String word;

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "A script or any executable.")
    private String file;

    private Challenge challenge;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (word == null) {
            new Levels(context()).print();
            return ExitCode.OK;
        }
        boolean isLevel = Catalogue.named(word).isPresent(); // a program echo may be one, too
        require(isLevel || !Files.isRegularFile(context().resolve(word)),
                "The level comes first: maelstrom challenge 3c "
                + ShellWords.join(List.of(word)));
        challenge = Catalogue.require(word);
        if (typed().all().size() == 1) {
            new Levels(context()).print(challenge);
            return ExitCode.OK;
        }
        List<String> more = new ArrayList<>(typed().without("--bin").all());
        more.remove(word);
        args.removeFirst();
        if (bin == null) {
            require(file != null, "The script comes right after the level: maelstrom challenge " + challenge.level()
                    + " my_script.java " + more.getFirst());
            bin = file;
            more.remove(file);
            args.removeFirst();
        }
        Path script = context().resolve(Program.isCommand(bin, context()) ? bin.substring(bin.lastIndexOf(' ') + 1)
                : bin);
        List<String> official = new Words(challenge.isPlayedBy(context().home(), script) ? challenge.options()
                : OwnTest.ofLevel(challenge, script)).with(challenge.requireOption()).all();
        add("level " + challenge.level(), official);
        typed = new Words(more).after(official).startingWith("--bin", bin);
        return super.call();
    }

    @Override
    protected boolean isGraded() {
        return true;
    }

    /** The first option in which the test differs from the level's, wherever it comes from. The seed is free. */
    private Optional<String> change() {
        if (!options().required().containsAll(challenge.requirements())) {
            return Optional.of("--require");
        }
        Map<String, String> run = values(options());
        Map<String, String> official = values(parse(challenge.options()));
        return hunt.changeOfTest().or(() -> Stream.concat(run.keySet().stream(), official.keySet().stream())
                .filter(option -> !Objects.equals(run.get(option), official.get(option))).findFirst());
    }

    private static Map<String, String> values(TestOptions test) {
        Map<String, String> values = new LinkedHashMap<>();
        String option = "";
        for (String each : CommandWriter.withoutSeed(test, List.of())) {
            option = each.startsWith("-") ? each : option;
            values.put(option, each);
        }
        return values;
    }

    /** Says what the test is, and decides whether it can pass the level. */
    @Override
    protected void announce() {
        PrintStream out = hunt.shard != null ? context().err() : context().out(); // the stdout of a shard is JSON
        Optional<String> change = change();
        if (change.isPresent()) {
            out.println("Level " + challenge.level() + " with changes: " + change.get()
                    + " is not part of it, so this run does not count as passed.");
            return;
        }
        level = challenge.level();
        out.println("Level " + level + ": maelstrom test "
                + String.join(" ", new Words(challenge.options()).options()));
    }
}
