package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.search.races.DataRace;
import bench.search.races.RaceResult;

/**
 * Prints the data races that Go's race detector has found in a node, each with the source lines of both accesses.
 *
 * <p>A race on a map is <i>fatal</i>, because Go ends the process when such accesses coincide. Another race is
 * <i>harmful</i> if a run has shown that it causes a wrong answer. Any other race is only a warning.
 */
public record RacePrinter(Context context) {

    /** The most races to print. One missing lock causes many races, and all of them would hide the verdict. */
    private static final int MAX_SHOWN = 3;

    /** Prints that there is no race, or the first fatal race, or else a warning with the races. */
    public void print(RaceResult result) {
        TerminalStream out = context.out();
        List<DataRace> races = result.allRaces();
        if (races.isEmpty()) {
            out.println("Races       none in " + Nouns.count(result.runs(), "run") + " with Go's race detector");
        } else if (result.hasFatalRace()) {
            printFatal(result);
        } else {
            out.println(out.doubtful("! Warning: Go's race detector found " + Nouns.count(races.size(), "data race")));
            String meaning = "A race can lose an update, but no run has shown that it does, so the verdict stands.";
            printRaces(result, MAX_SHOWN, meaning);
        }
    }

    /** Prints the first race on a map, which is enough to fail the test. */
    void printFatal(RaceResult result) {
        printRaces(result, 1, "Go ends the process when such accesses to a map coincide.");
    }

    /** Prints races that have caused a violation. The caller prints that violation next. */
    public void printHarmful(RaceResult result) {
        printRaces(result, MAX_SHOWN, "The run below stalls goroutines at these lines, as a real scheduler may.");
    }

    /**
     * Prints the first races with both their accesses, and how to fix them.
     *
     * @param meaning a sentence on what these races mean for the test
     */
    private void printRaces(RaceResult result, int maxShown, String meaning) {
        TerminalStream out = context.out();
        List<DataRace> races = result.allRaces();
        for (DataRace race : races.subList(0, Math.min(races.size(), maxShown))) {
            String shared = race.isFatal() ? "map" : "memory";
            boolean needsMoreClients = !result.races().contains(race);
            String remark = needsMoreClients ? " (seen with two clients per node)" : "";
            out.println("\n    Two goroutines use the same " + shared + " without synchronization" + remark + ":");
            printAccess(race.earlier());
            printAccess(race.later());
        }
        if (races.size() > maxShown) {
            out.println("\n    Not shown: " + Nouns.count(races.size() - maxShown, "more data race"));
        }

        out.println("\n    " + meaning);
        out.println("    Hold the same mutex at both lines, or let one goroutine own the data.");
    }

    private void printAccess(DataRace.Access access) {
        TerminalStream out = context.out();
        String place = Printable.text(context.shown(access.file()) + ":" + access.line());
        out.println("      %-5s at %s".formatted(access.isWrite() ? "write" : "read", place));
        readSourceLine(access).ifPresent(code -> out.println("        %4d | %s".formatted(access.line(), code)));
    }

    /**
     * Returns the code of an access, or nothing if its file cannot be read, as after a build with {@code -trimpath}.
     */
    private Optional<String> readSourceLine(DataRace.Access access) {
        try {
            String source = LenientText.read(context.resolve(access.file()));
            int linesBefore = Math.max(0, access.line() - 1);
            return source.lines().skip(linesBefore).findFirst().map(line -> Printable.brief(line.strip()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
