package bench.cli.test;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.io.LenientText;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.cli.Subcommand;
import bench.cli.print.Page;
import bench.cli.print.SoakTable;
import bench.cli.print.series.SweepPrinter;
import bench.run.result.Reason;
import bench.search.seeds.Seeds;
import bench.search.seeds.Tally;
import bench.search.soak.Ledger;
import bench.search.soak.LedgerFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code maelstrom seeds}: adds up what machines found that shared seeds, or a soak.
 *
 * <p>A shard uses all cores, so each machine should run one at a time. With GNU parallel, a clone in the same folder on
 * each machine, and the script seeds.sh that lib/examples/shards/github.yml describes:
 *
 * <pre>{@code
 * parallel --jobs 1 --sshlogin one.example,two.example --workdir CLONE sh seeds.sh {}/16 ::: $(seq 16) > parts.jsonl
 * maelstrom seeds parts.jsonl
 * }</pre>
 */
@Command(name = "seeds", description = {
    "Merges the JSON lines from 'test --seeds 1..1000 --shard 3/16' or from 'soak' into one result.",
    "The exit status is that of the worst run, or 2 if all are valid but some are missing."})
public final class SeedsCommand extends Subcommand {

    @Parameters(paramLabel = "FILE", description = "Files with such lines. With no file, or with -, reads stdin.")
    private List<Path> files = new ArrayList<>();

    private final Ledger soak = new Ledger();
    /** The parts of each experiment, by their numbers. */
    private final Map<String, SortedMap<Integer, Tally>> experiments = new LinkedHashMap<>();

    @Override
    public Integer call() throws IOException {
        if (files.remove(context().resolve("-")) || files.isEmpty()) {
            LedgerFile.read("stdin", context().in().readAllBytes(), this::add, context().err()::println);
        }
        for (Path file : files) {
            require(Files.exists(file), "there is no file " + file);
            LedgerFile.read(file, LenientText.bytes(file), this::add, context().err()::println);
        }
        boolean isSoak = !soak.totals().isEmpty();
        require(isSoak || !experiments.isEmpty(), "there is no line that a soak or --shard printed in "
                + (files.isEmpty() ? "stdin" : files.stream().map(Path::toString).collect(Collectors.joining(", "))));
        require(!isSoak || experiments.isEmpty(), "some lines come from a soak, and others from --seeds");
        require(experiments.size() <= 1, "these are shards of different tests, which cannot be merged:\n  "
                + String.join("\n  ", experiments.keySet()));
        return isSoak ? printSoak() : printSeeds(experiments.values().iterator().next());
    }

    private void add(Tally tally) {
        if (!tally.isOfSweep()) {
            soak.add(tally);
            return;
        }
        Seeds seeds = tally.seeds();
        String experiment = String.join(" ", tally.command()) + " --seeds " + seeds.range() + ", in "
                + Nouns.count(seeds.shards(), "part");
        experiments.computeIfAbsent(experiment, _ -> new TreeMap<>()).put(seeds.shard(), tally);
    }

    private int printSeeds(SortedMap<Integer, Tally> parts) {
        Seeds any = parts.firstEntry().getValue().seeds();
        Tally sum = Tally.sum(Seeds.parse(any.range()), parts.values());
        long unseen = parts.values().stream().mapToLong(Tally::unseen).sum();
        new SweepPrinter(context(), false).print(sum, unseen);
        List<String> missing = IntStream.rangeClosed(1, any.shards()).filter(part -> !parts.containsKey(part))
                .mapToObj(Integer::toString).toList();
        if (!missing.isEmpty()) {
            String numbers = (missing.size() == 1 ? "part " : "parts ") + String.join(", ", missing);
            Page.builder().fact("Missing", numbers + " of " + any.shards()).print(context().out());
        }
        return status(sum.worst(), missing.isEmpty() && unseen == 0);
    }

    private int printSoak() {
        SoakTable table = new SoakTable(command -> SoakCommand.task(context(), command), soak.totals());
        table.print(context().out());
        return status(table.worst(), table.printMissing(context().out()) == 0);
    }

    /** Where runs are missing, nobody knows that all are valid. */
    private static int status(Reason worst, boolean isComplete) {
        return (isComplete || !worst.isValid() ? worst.ending() : Status.UNKNOWN).status();
    }
}
