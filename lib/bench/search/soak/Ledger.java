package bench.search.soak;

import module java.base;
import bench.run.SimVersion;
import bench.search.seeds.Seeds;
import bench.search.seeds.Tally;

/** Adds up what soaks have run of each challenge, from the pieces that they have told. */
public final class Ledger {

    public static final int MOST_RUNS = 10_000_000;

    /** So few that little is lost when a soak is interrupted. */
    private static final int RUNS_OF_A_PIECE = 10;

    private final Map<List<String>, Account> accounts = new LinkedHashMap<>();

    /** The number of the last run, by simulator. The soak of another simulator cannot be continued. */
    private final Map<Integer, Long> ends = new HashMap<>();

    /** The numbers of the runs, and the pieces that they came in. */
    private record Account(BitSet ran, List<Tally> pieces) {
    }

    /** Adds a piece of a soak, once. A piece is refused if some of its runs are here already, and others are not. */
    public void add(Tally piece) {
        Seeds runs = piece.seeds();
        if (piece.isOfSweep()) {
            throw new IllegalArgumentException("it is a result of --seeds, and not of a soak");
        } else if (runs.first() < 1 || runs.last() > MOST_RUNS) {
            throw new IllegalArgumentException("the runs of a soak have numbers from 1 to " + MOST_RUNS);
        }
        Account account = accounts.getOrDefault(piece.command(), new Account(new BitSet(), new ArrayList<>()));
        long known = runs.stream().filter(run -> account.ran.get((int) run)).count();
        if (known == runs.count()) {
            return;
        } else if (known > 0) {
            throw new IllegalArgumentException(String.join(" ", piece.command()) + ": some of the runs "
                    + runs.range() + " are in two lines");
        }
        runs.stream().forEach(run -> account.ran.set((int) run));
        ends.merge(SimVersion.ofStored(piece.command()), runs.last(), Math::max);
        account.pieces.add(piece);
        accounts.put(piece.command(), account);
    }

    public boolean has(List<String> command) {
        return accounts.containsKey(command);
    }

    /** The runs of a command that are still to be done, in pieces. */
    public List<Seeds> remaining(List<String> command, Seeds wanted) {
        BitSet ran = accounts.containsKey(command) ? accounts.get(command).ran : new BitSet();
        return wanted.pieces(RUNS_OF_A_PIECE).flatMap(piece -> {
            List<Long> left = piece.stream().filter(run -> !ran.get((int) run)).boxed().toList();
            return left.size() == piece.count() ? Stream.of(piece) : left.stream().map(Seeds::only);
        }).toList();
    }

    /**
     * The sum of each challenge, in the order in which they came. All of one simulator have the runs up to the last of
     * any of them.
     */
    public List<Tally> totals() {
        return accounts.keySet().stream().map(this::total).toList();
    }

    private Tally total(List<String> command) {
        Seeds all = new Seeds(1, ends.get(SimVersion.ofStored(command)), 1, 1);
        return Tally.sum(all, accounts.get(command).pieces).excusingChance();
    }
}
