import module java.base;
import bench.base.shell.Arguments;
import bench.course.Catalogue;
import bench.history.Journal;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.scenario.CommandWriter;
import bench.search.seeds.Variants;

/**
 * A test of a script.
 *
 * @param script the name of its class
 * @param args   for the script
 */
record Command(String script, TestOptions options, List<String> args) {

    /** The files of the scripts in the catalogue. */
    static List<Path> scripts() throws IOException {
        return Catalogue.challenges().stream().map(Catalogue.Challenge::script).distinct()
                .map(Shell.home()::resolve).toList();
    }

    /** A challenge with more options. */
    static Command of(Catalogue.Challenge challenge, String... more) {
        Arguments words = new Arguments(challenge.options()).with(List.of(more));
        String script = challenge.script().replace(".java", "");
        return new Command(script, Scripts.parse(words.options(), 1), words.args());
    }

    /** A challenge as it is, and then its variants. */
    static List<Command> variants(Catalogue.Challenge challenge) {
        Command official = of(challenge);
        return Variants.of(official.options).all().stream()
                .map(options -> new Command(official.script, options, official.args)).toList();
    }

    Command withArgs(List<String> others) {
        return new Command(script, options, others);
    }

    Scripts.Run run(Scripts scripts, long seed) {
        return scripts.run(script, options.withSeed(seed), args, Journal.NOBODY);
    }

    @Override
    public String toString() {
        TestOptions withoutSeed = options.reset(TestOption.SEED);
        return script + " " + String.join(" ", CommandWriter.write(withoutSeed, List.of(), List.of()));
    }
}
