package bench.cli.test;

import static bench.base.UsageException.parsed;
import static bench.base.UsageException.require;
import static bench.base.UsageException.requireOneOf;
import static bench.base.UsageException.requireRange;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.os.ShutdownHook;
import bench.base.shell.Arguments;
import bench.base.term.StatusLine.ProgressBar;
import bench.base.text.Nouns;
import bench.cli.Subcommand;
import bench.cli.options.Completions;
import bench.cli.options.Validation;
import bench.cli.print.FindingPrinter;
import bench.cli.print.SoakTable;
import bench.course.Catalogue;
import bench.engine.Engine.Request;
import bench.finding.Finding;
import bench.net.nemesis.Faults;
import bench.program.ShellWords;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.scenario.CommandReader;
import bench.search.pool.SeedPool;
import bench.search.seeds.Seeds;
import bench.search.seeds.Tally;
import bench.search.seeds.Variants;
import bench.search.soak.Ledger;
import bench.search.soak.LedgerFile;
import bench.search.soak.Soak;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code maelstrom soak}: runs challenges very often, under all conditions that they ask for, or more. */
@Command(name = "soak", sortOptions = false,
        description = "Simulates levels on many seeds, both as specified and with varied load. Faults and latencies "
                + "stay those of the level, so a correct node has no violation.",
        footer = {"",
            "--nemesis kill also kills nodes, which fly.io's levels never do: a node that keeps everything in",
            "memory then loses its data, even if it is correct for its level.",
            "",
            "--nemesis all tries everything that the solutions in this repository tolerate:",
            "  - all faults of 'maelstrom test --nemesis'; kill only for unique ids and counters",
            "  - latencies of 0, and 100 ms constant, uniform and exponential",
            "Even then, the following is not required, because no correct node can guarantee it:",
            "  - fly.io's limits, except in runs with the level's official options",
            "  - availability while a node is paused or dead: its clients time out",
            "  - slow links with exponential latency: some messages exceed the clients' timeout of 5 s",
            "  - memory across a kill: a killed node loses what no other node has, and no checker can tell",
            "    that from a bug. So only nodes that keep no data in memory are killed.",
            "A cluster of one node is neither paused nor killed.",
            "",
            "A run that is not valid is a violation, and the command that repeats it is printed below the table.",
            "To merge the lines that --shard and --out write, run: maelstrom seeds FILE...",
            "Start a new file after you change a script."})
public final class SoakCommand extends Subcommand {

    private static final String NEMESIS = "--nemesis";
    private static final String ALL = "all";

    @Parameters(paramLabel = "LEVEL", completionCandidates = Completions.OfLevels.class,
            description = "Levels (3d) or their names. Default: all of them. The last argument may be a script, as "
                    + "in: soak 3c my_broadcast.java")
    private List<String> levels = new ArrayList<>();

    @Option(names = "--bin", paramLabel = "FILE", description = "Your own script for these levels. Default: the "
            + "solutions in this repository.")
    private String bin;

    @Option(names = "--runs", paramLabel = "N", defaultValue = "1000",
            description = "How many runs each challenge gets. Default: ${DEFAULT-VALUE}.")
    private int runs;

    @Option(names = "--nemesis", paramLabel = "FAULTS", defaultValue = "", description = "Also tries these faults, "
            + "such as kill,pause. The word all stands for every latency, and every fault but clock-back.")
    private String nemesis;

    @Option(names = "--shard", paramLabel = "PART", description = "Runs one shard, such as 3/16, and prints JSON "
            + "lines.")
    private String shard;

    @Option(names = "--out", paramLabel = "FILE", description = "Appends the results to FILE, one JSON line per ten "
            + "runs. Runs that are already in FILE are not repeated: the same command continues an interrupted soak.")
    private Path out;

    private boolean isPrinted;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (bin == null && !levels.isEmpty() && Files.isRegularFile(context().resolve(levels.getLast()))) {
            bin = levels.removeLast(); // behind the levels, as for challenge
        }
        require(bin == null || !levels.isEmpty(), "A script needs a level, as in: maelstrom soak 3c " + bin);
        requireRange("--runs", runs, 1, Ledger.MOST_RUNS);
        Seeds all = new Seeds(1, runs, 1, 1);
        Seeds wanted = shard == null ? all : parsed("--shard", shard, all::shard);
        List<Soak.Task> tasks = tasks();
        Ledger ledger = new Ledger();
        try (LedgerFile file = out == null ? null : LedgerFile.open(out, ledger::add, context().err()::println)) {
            SeedPool.Listener sink = file != null ? file::append
                    : shard != null ? piece -> context().out().println(piece.toLine()) : _ -> { };
            return run(new Soak(tasks, wanted, ledger, sink));
        }
    }

    /** Prints the result at the end, or when a signal comes before that. Returns the exit status. */
    private int run(Soak soak) throws IOException, InterruptedException {
        ProgressBar bar = new ProgressBar(context().out(), soak.runs(), "runs");
        try (ShutdownHook _ = ShutdownHook.onSignal(() -> {
            Soak.Result soFar = soak.interrupt();
            print(bar, soFar, "\nInterrupted after " + soFar.ran() + " of " + soak.runs() + " runs.\n");
        })) {
            Soak.Result result =
                    soak.run(task -> cli.seedPool(task.bin(), task.args(), task.variants()), bar::update);
            print(bar, result, "");
            return Reason.worst(result.totals().stream().map(Tally::worst)).ending().status();
        }
    }

    /** Prints the table once and whole, even if a signal comes meanwhile. A shard has printed its pieces instead. */
    private synchronized void print(ProgressBar bar, Soak.Result result, String end) {
        bar.clear();
        if (shard == null && !isPrinted) {
            isPrinted = true;
            PrintStream out = context().out();
            new SoakTable(command -> task(context(), command), result.totals()).print(out);
            out.printf("%nSpeed       %s in %.1f s, %.1f per second%n%s", Nouns.count(result.ran(), "run"),
                    result.seconds(), result.ran() / result.seconds(), end);
        }
    }

    private List<Soak.Task> tasks() throws IOException {
        if (!nemesis.equals(ALL)) {
            faults(nemesis).forEach(fault -> requireOneOf(NEMESIS, fault,
                    Stream.concat(Faults.NAMES.stream(), Stream.of(ALL)).toList()));
        }
        Validation test = new Validation(spec.root().subcommands().get("test").getCommandSpec(), context());
        Optional.ofNullable(bin).flatMap(program -> test.quotedOptions(program, new Arguments(List.of())))
                .ifPresent(note -> context().err().println("Note: " + note));
        List<Soak.Task> tasks = new ArrayList<>();
        for (String level : !levels.isEmpty() ? levels
                : Catalogue.challenges().stream().map(Catalogue.Challenge::level).toList()) {
            List<String> command = new ArrayList<>(List.of("soak", Catalogue.require(level).name()));
            if (!nemesis.equals(ALL)) {
                command.addAll(List.of(NEMESIS, nemesis));
            }
            if (bin != null) {
                command.addAll(List.of("--bin", bin));
            }
            tasks.add(task(context(), command).orElseThrow());
        }
        Set<Finding> fallbacks = new LinkedHashSet<>();
        for (Soak.Task task : tasks) { // builds it now; otherwise many processes would build it at once
            Request request = Request.of(task.bin(), cli.engines.builder(), task.args(),
                    task.variants().all().getFirst());
            cli.engines.sim().refusalOfMany(request).ifPresent(why -> {
                throw new UsageException(why);
            });
            fallbacks.addAll(cli.engines.sim().fallbacks(request));
        }
        new FindingPrinter(context().err()).printAlone(List.copyOf(fallbacks));
        return tasks;
    }

    private static SequencedSet<String> faults(String list) {
        return Stream.of(list.split(",")).map(String::strip).filter(fault -> !fault.isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /**
     * What such a command soaks: {@code soak echo --nemesis kill --bin my_echo.java}. Without {@code --nemesis} it
     * tries all faults, as earlier versions did.
     */
    static Optional<Soak.Task> task(Context context, List<String> command) {
        return command.size() < 2 ? Optional.empty() : Catalogue.named(command.get(1)).map(challenge -> {
            Arguments words = new Arguments(command);
            Path script = context.absoluteFolder().relativize(context.home().toAbsolutePath()
                    .resolve(challenge.script()));
            Optional<String> own = words.value("--bin");
            Optional<SequencedSet<String>> more = words.value(NEMESIS).map(SoakCommand::faults);
            Arguments test = new Arguments(challenge.options());
            TestOptions level = CommandReader.parse(test.all());
            more.ifPresent(faults -> faults.removeAll(level.nemesis()));
            String title = challenge.level() + " " + challenge.name() + own.map(bin -> ", " + bin).orElse("")
                    + more.map(faults -> faults.isEmpty() ? "" : ", with " + String.join(", ", faults))
                            .orElse(", with all faults");
            return new Soak.Task(command, title, own.orElse(ShellWords.join(List.of(script.toString()))), test.args(),
                    more.map(faults -> Variants.asked(level, faults)).orElseGet(() -> Variants.of(level)));
        });
    }
}
