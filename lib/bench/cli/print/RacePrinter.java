package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.search.races.DataRace;
import bench.search.races.RaceResult;

/** Prints the data races of a Go node, each with the source lines of both accesses. */
public record RacePrinter(Context context) {

    /** One missing lock causes many races, and more would hide the verdict. */
    private static final int MAX_SHOWN = 3;

    /** Prints what was found, and what it means. */
    public void print(RaceResult result) {
        TerminalStream out = context.out();
        List<DataRace> all = result.all();
        if (all.isEmpty()) {
            out.println("Races       none in %s with Go's race detector".formatted(Nouns.count(result.runs(), "run")));
            return;
        }
        if (result.isFatal()) {
            printFatal(result);
            return;
        }
        out.println(out.doubtful("! Warning: Go's race detector found " + Nouns.count(all.size(), "data race")));
        print(
                result,
                MAX_SHOWN,
                "A race can lose an update, but no run has shown that it does, " + "so the verdict stands.");
    }

    /** Prints the first race on a map, which is enough to fail the test. */
    void printFatal(RaceResult result) {
        print(result, 1, "Go ends the process when such accesses to a map coincide.");
    }

    /** Prints races that have caused the violation which follows. */
    public void printHarmful(RaceResult result) {
        print(result, MAX_SHOWN, "The run below stalls goroutines at these lines, as a real scheduler may.");
    }

    private void print(RaceResult result, int maxShown, String meaning) {
        TerminalStream out = context.out();
        List<DataRace> all = result.all();
        for (DataRace race : all.subList(0, Math.min(all.size(), maxShown))) {
            out.println(
                    "\n    Two goroutines use the same %s without synchronization%s:"
                            .formatted(
                                    race.isFatal() ? "map" : "memory",
                                    result.races().contains(race) ? "" : " (seen with two clients per node)"));
            print(race.earlier());
            print(race.later());
        }
        if (all.size() > maxShown) {
            out.println("\n    Not shown: " + Nouns.count(all.size() - maxShown, "more data race"));
        }
        out.println("\n    " + meaning);
        out.println("    Hold the same mutex at both lines, or let one goroutine own the data.");
    }

    private void print(DataRace.Access access) {
        context.out().println("      %-5s at %s".formatted(access.isWrite() ? "write" : "read", place(access)));
        source(access).ifPresent(text -> context.out().println("        %4d | %s".formatted(access.line(), text)));
    }

    private String place(DataRace.Access access) {
        return Printable.text(context.shown(access.file()) + ":" + access.line());
    }

    /** Empty if the file cannot be read, as after a build with {@code -trimpath}. */
    private Optional<String> source(DataRace.Access access) {
        try {
            return LenientText.read(context.resolve(access.file()))
                    .lines()
                    .skip(Math.max(0, access.line() - 1))
                    .findFirst()
                    .map(line -> Printable.brief(line.strip()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
