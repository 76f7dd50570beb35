package bench.cli;

import module java.base;
import bench.base.Style;
import bench.base.TextFile;
import bench.base.Version;
import bench.check.Ending;
import bench.engine.Catalogue;
import bench.engine.Engines;
import bench.run.Store;
import bench.scripts.BuildException;
import bench.scripts.Builder;
import bench.scripts.Cache;
import bench.scripts.InstallException;
import bench.scripts.RealMaelstrom;
import bench.scripts.Words;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine;

/** The command {@code maelstrom} with its subcommands. Errors are one line; exit statuses are Maelstrom's. */
@Command(name = "maelstrom", mixinStandardHelpOptions = true, scope = ScopeType.INHERIT,
        addMethodSubcommands = false,
        version = {"The bench of gossip-glomers, with the options and verdicts of Maelstrom 0.2.4",
            "Version " + Version.PROJECT},
        synopsisSubcommandLabel = "COMMAND",
        description = "Runs tests of distributed systems, with the options of Jepsen's Maelstrom.")
public final class Cli {

    /** Shows a folder, or else the files in it, with a program that is there. */
    private static final String PAGER = "command -v glow >/dev/null && exec glow \"$0\"; "
            + "command -v less >/dev/null && exec less \"$@\"";

    @Spec
    private CommandSpec spec;

    /** The folder of the scripts, with {@code lib} and {@code devbox.json} in it. */
    final Path home;

    final Engines engines;
    private final Cache cache;
    private final Optional<Path> maelstrom;

    private Cli(Path home, Cache cache) {
        this.home = home;
        this.cache = cache;
        this.maelstrom = RealMaelstrom.find(System.getenv(), cache);
        this.engines = new Engines(new Builder(cache, home.resolve("lib/bin/jbang")), maelstrom);
    }

    /** Runs a command line, and returns its exit status. */
    public static int run(Path home, String... words) {
        try {
            return new Cli(home, Cache.open()).line(words.length > 0 && words[0].equals("test"))
                    .setOverwrittenOptionsAllowed(true)
                    .setExpandAtFiles(false)
                    .setUsageHelpWidth(100)
                    .setUsageHelpAutoWidth(Style.isTerminal())
                    .setParameterExceptionHandler((error, _) -> refuse(words, Validation.explain(error, words)))
                    .setExecutionExceptionHandler((error, _, _) -> error instanceof Refusal
                            ? refuse(words, error.getMessage()) : fail(error))
                    .execute(words);
        } catch (Exception e) {
            return fail(e);
        }
    }

    /** If there is a typographic character in the command, that is the reason for whatever else is wrong with it. */
    private static int refuse(String[] words, String why) {
        return fail(Ending.REFUSED, TextFile.mistyped(new Words(List.of(words)).options()).orElse(why));
    }

    private static int fail(Exception error) {
        return switch (error) {
            case BuildException _, Version.Newer _, TextFile.Unreadable _ -> fail(Ending.REFUSED, error.getMessage());
            case InstallException _ -> fail(Ending.BROKEN, error.getMessage());
            case IOException e -> fail(Ending.BROKEN, "maelstrom: " + Store.reason(e)); // no bug
            case UncheckedIOException e -> fail(e.getCause());
            default -> {
                error.printStackTrace();
                yield fail(Ending.BROKEN, "The bench itself failed: " + error);
            }
        };
    }

    private static int fail(Ending ending, String message) {
        System.err.println(message);
        return ending.status();
    }

    /** The command line. A test needs no other subcommand; without them, a short test takes 5 % less time. */
    private CommandLine line(boolean onlyTest) {
        CommandLine line = new CommandLine(this).addSubcommand(new TestCommand());
        if (!onlyTest) {
            List.of(new ChallengeCommand(), new NewCommand(), new HintCommand(), new SoakCommand(), new SeedsCommand(),
                    new WhyCommand(), new HelpCommand(), new CompletionCommand(), new ScorecardCommand(),
                    new CompareCommand(), new ReportCommand(), new RunsCommand(), new ServeCommand(),
                    new CleanCommand(), new PackageCommand()).forEach(line::addSubcommand);
            line.getCommandSpec().addMethodSubcommands(CommandLine.defaultFactory());
        }
        return line;
    }

    @Command(description = "Fetches the real Maelstrom, which is then the judge by default.")
    int install() {
        System.out.println("Maelstrom is installed: " + new RealMaelstrom(cache).install());
        RealMaelstrom.needs(System.getenv()).ifPresent(System.out::println);
        return ExitCode.OK;
    }

    @Command(description = {"Fetches and builds everything, so that every command works offline.",
        "A script of your own that does not build is named, and does not count as a failure."})
    int prefetch() throws IOException {
        List<Path> notBuilt = engines.builder().prefetch(home, new RealMaelstrom(cache), System.out);
        boolean hasAll = Catalogue.challenges(home).stream()
                .noneMatch(challenge -> notBuilt.contains(home.resolve(challenge.script())));
        return hasAll ? ExitCode.OK : Ending.REFUSED.status();
    }

    @Command(description = "Says which version this is, and how this machine can test nodes in each language.")
    int version() {
        List.of(spec.version()).forEach(System.out::println);
        System.out.println("Java " + Runtime.version() + ", " + System.getProperty("os.name"));
        System.out.println();
        new CapabilitiesPrinter(engines.builder(), maelstrom, System.out).print();
        return ExitCode.OK;
    }

    @Command(description = "Shows the documentation of the real Maelstrom, or says where it is.")
    int docs() throws IOException, InterruptedException {
        Optional<Path> pages = Stream.concat(maelstrom.stream(), RealMaelstrom.find(Map.of(), cache).stream())
                .map(command -> command.resolveSibling("doc")).filter(Files::isDirectory).findFirst();
        if (pages.isEmpty()) {
            System.out.println("Maelstrom's documentation is at " + RealMaelstrom.DOCUMENTATION
                    + ", and comes with it: maelstrom install fetches it");
            return ExitCode.OK;
        }
        List<String> files;
        try (Stream<Path> all = Files.walk(pages.get())) {
            files = all.map(Path::toString).filter(file -> file.endsWith(".md")).sorted().toList();
        }
        files.forEach(System.out::println);
        if (System.console() != null && System.console().isTerminal()) {
            new ProcessBuilder(Stream.concat(Stream.of("sh", "-c", PAGER, pages.get().toString()), files.stream())
                    .toList()).inheritIO().start().waitFor();
        }
        return ExitCode.OK;
    }
}
