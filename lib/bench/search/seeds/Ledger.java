package bench.search.seeds;

import module java.base;
import bench.base.text.Nouns;
import bench.run.SimVersion;
import bench.run.result.Reason;

/** Adds up the pieces of sweeps and soaks, so that each run counts once, however often its piece is added. */
public final class Ledger {

    public static final int MAX_SOAK_RUNS = 10_000_000;

    /** So few that little is lost when a soak is interrupted. */
    private static final int RUNS_PER_SOAK_PIECE = 10;

    private final Map<Name, Account> accounts = new LinkedHashMap<>();

    /** The highest run number of any soak, by simulator. The soak of another simulator cannot be continued. */
    private final Map<Integer, Long> soakEnds = new HashMap<>();

    /** @param division the range of a sweep and its number of shards, which all its pieces share; empty for a soak */
    private record Name(List<String> command, String division) {}

    /** @param soakRuns the numbers of the runs in the pieces, if they belong to a soak */
    private record Account(SequencedMap<Seeds, Tally> pieces, BitSet soakRuns) {

        Account() {
            this(new LinkedHashMap<>(), new BitSet());
        }
    }

    /**
     * Adds a piece. The shard of a sweep replaces an earlier result of that shard, which may have been interrupted. The
     * piece of a soak is ignored if all its runs are here already, and refused if only some are.
     */
    public void add(Tally piece) {
        Seeds runs = piece.seeds();
        if (piece.isOfSweep()) {
            String division = "--seeds " + runs.range() + ", in " + Nouns.count(runs.shards(), "part");
            accounts.computeIfAbsent(new Name(piece.command(), division), _ -> new Account()).pieces.put(runs, piece);
            return;
        }

        if (runs.first() < 1 || runs.last() > MAX_SOAK_RUNS) {
            throw new IllegalArgumentException("the runs of a soak have numbers from 1 to " + MAX_SOAK_RUNS);
        }
        Account account = soakAccount(piece.command());
        long known = runs.stream().filter(run -> account.soakRuns.get((int) run)).count();
        if (known == runs.count()) {
            return;
        } else if (known > 0) {
            throw new IllegalArgumentException(
                    String.join(" ", piece.command()) + ": some of the runs " + runs.range() + " are in two lines");
        }
        runs.stream().forEach(run -> account.soakRuns.set((int) run));
        account.pieces.put(runs, piece);
        accounts.put(new Name(piece.command(), ""), account);
        soakEnds.merge(SimVersion.ofStored(piece.command()), runs.last(), Math::max);
    }

    private Account soakAccount(List<String> command) {
        return accounts.getOrDefault(new Name(command, ""), new Account());
    }

    /** Returns the runs of a soak that are still to be made, in pieces. */
    public List<Seeds> remaining(List<String> command, Seeds wanted) {
        BitSet ran = soakAccount(command).soakRuns;
        List<Seeds> remaining = new ArrayList<>();
        for (Seeds piece : wanted.pieces(RUNS_PER_SOAK_PIECE).toList()) {
            List<Seeds> missing = piece.stream().filter(run -> !ran.get((int) run)).mapToObj(Seeds::only).toList();
            remaining.addAll(missing.size() == piece.count() ? List.of(piece) : missing);
        }
        return remaining;
    }

    /** Returns a description of each series, in the order of {@link #totals}. */
    public List<String> names() {
        return accounts.keySet().stream().map(name -> String.join(" ", name.command) + " " + name.division).toList();
    }

    /** Returns the pieces that count. */
    public List<Tally> pieces() {
        return accounts.values().stream().flatMap(account -> account.pieces.values().stream()).toList();
    }

    /** Returns the numbers of the shards that the sweep in this ledger lacks. A soak lacks only single runs. */
    public List<Integer> missingShards() {
        List<Seeds> shards = pieces().stream().filter(Tally::isOfSweep).map(Tally::seeds).toList();
        Set<Integer> present = shards.stream().map(Seeds::shard).collect(Collectors.toSet());
        int all = shards.isEmpty() ? 0 : shards.getFirst().shards();
        return IntStream.rangeClosed(1, all).filter(shard -> !present.contains(shard)).boxed().toList();
    }

    /** Returns the worst verdict of all series. */
    public Reason worst() {
        return Reason.worst(totals().stream().map(Tally::worst));
    }

    /** Returns the sum of each series, in the order in which they came. */
    public List<Tally> totals() {
        return accounts.values().stream().map(this::total).toList();
    }

    /** The lines of a soak do not say where it ends, so each level is taken to be as long as the longest. */
    private Tally total(Account account) {
        Tally any = account.pieces.firstEntry().getValue();
        Seeds all =
                any.isOfSweep()
                        ? Seeds.parse(any.seeds().range())
                        : new Seeds(1, soakEnds.get(SimVersion.ofStored(any.command())), 1, 1);
        return excuseChance(Tally.sum(any.command(), all, account.pieces.values()));
    }

    /** Makes a warning of a failure that may be chance, if it is the only one. A level's search does the same. */
    private static Tally excuseChance(Tally total) {
        if (total.failures().size() != 1 || !total.failures().getFirst().mayBeChance()) {
            return total;
        }
        SortedMap<Long, String> warnings = new TreeMap<>(total.warnings());
        warnings.put(total.failures().getFirst().seed(), "an id was handed out twice, which can be chance");
        return new Tally(total.command(), total.seeds(), total.ran(), List.of(), total.counts(), warnings);
    }
}
