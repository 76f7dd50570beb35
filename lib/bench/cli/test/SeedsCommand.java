package bench.cli.test;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.io.LenientText;
import bench.check.Status;
import bench.cli.Subcommand;
import bench.cli.print.series.SeriesPrinter;
import bench.search.seeds.Ledger;
import bench.search.seeds.LedgerFile;
import bench.search.seeds.Tally;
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

    @Override
    public Integer call() throws IOException {
        Ledger ledger = readLines();
        List<Tally> totals = ledger.totals();
        String sources = files.stream().map(Path::toString).collect(Collectors.joining(", "));
        require(!totals.isEmpty(),
                "there is no line that a soak or --shard printed in " + (files.isEmpty() ? "stdin" : sources));
        if (totals.stream().anyMatch(Tally::isOfSweep)) {
            require(totals.stream().allMatch(Tally::isOfSweep), "some lines come from a soak, and others from --seeds");
            require(totals.size() == 1, "these are shards of different tests, which cannot be merged:\n  "
                    + String.join("\n  ", ledger.names()));
        }

        SeriesPrinter.printMerged(context(), ledger);
        boolean isComplete = totals.stream().allMatch(total -> total.unseen() == 0) && ledger.missingShards().isEmpty();
        return (ledger.worst().isValid() && !isComplete ? Status.UNKNOWN : ledger.worst().ending()).status();
    }

    private Ledger readLines() throws IOException {
        Ledger ledger = new Ledger();
        if (files.remove(context().resolve("-")) || files.isEmpty()) {
            LedgerFile.read("stdin", context().in().readAllBytes(), ledger::add, context().err()::println);
        }
        for (Path file : files) {
            require(Files.exists(file), "there is no file " + file);
            LedgerFile.read(file, LenientText.bytes(file), ledger::add, context().err()::println);
        }
        return ledger;
    }
}
