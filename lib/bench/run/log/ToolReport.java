package bench.run.log;

import module java.base;

/**
 * Condenses a report of Go's race detector or of Valgrind, which has many lines of a log, into one line. An example of
 * the result is {@code WARNING: DATA RACE (main.go:38 and main.go:52)}.
 */
final class ToolReport {

    private static final String GO_RACE = "WARNING: DATA RACE";
    private static final String END_OF_GO_RACE = "==================";

    /** The heading of each of the two accesses of a race, such as {@code Previous write at 0x00c0 by goroutine 7:}. */
    private static final Pattern GO_ACCESS = Pattern.compile("(?i)(?:previous )?(?:\\w+ )?(?:read|write) at 0x.*");

    /** A frame of the program itself and not of Go's library, such as {@code /home/me/main.go:38 +0x44}. */
    private static final Pattern GO_FRAME =
            Pattern.compile(
                    "\\s+(?!\\S*/src/(?:runtime|internal|sync|reflect)/)\\S*?(?<place>[^/\\s]+\\.go:\\d+) \\+0x.*");

    /** The first line of a report of Valgrind, such as {@code ==123== Invalid read of size 4}. */
    private static final Pattern VALGRIND_ERROR =
            Pattern.compile(
                    "==\\d+== (?<title>(?:Invalid |Possible data race |Conditional jump |Use of uninitialised ).*)");

    /** Any further line of such a report. A blank one ends the report. */
    private static final Pattern VALGRIND_DETAIL = Pattern.compile("==\\d+== .*\\S.*");

    /** A frame with a source line, such as {@code ==123== at 0x4005: main (node.c:12)}. */
    private static final Pattern VALGRIND_FRAME =
            Pattern.compile("==\\d+== +(?:at|by) 0x\\w+: .* \\((?<place>\\S+:\\d+)\\)");

    private final String title;
    private final Set<String> places = new LinkedHashSet<>();

    /** Whether the next frame of the program is the first one of its stack, and so belongs in the result. */
    private boolean wantsPlace;

    private ToolReport(String title) {
        this.title = title;
        this.wantsPlace = !title.equals(GO_RACE); // Go's stacks begin below the heading of an access
    }

    /** Returns a new report if this line of a log begins one. */
    static Optional<ToolReport> beginningAt(String line) {
        Matcher valgrind = VALGRIND_ERROR.matcher(line);
        if (valgrind.matches()) {
            String withoutAddress = valgrind.group("title").replaceFirst(" at 0x.*", "");
            return Optional.of(new ToolReport(withoutAddress));
        }
        return line.equals(GO_RACE) ? Optional.of(new ToolReport(GO_RACE)) : Optional.empty();
    }

    /** Takes the next line of the log. Returns the condensed report once it is complete, and empty until then. */
    Optional<String> readLine(String line) {
        boolean isComplete = title.equals(GO_RACE) ? readGoLine(line) : readValgrindLine(line);
        if (!isComplete) {
            return Optional.empty();
        }
        return Optional.of(places.isEmpty() ? title : title + " (" + String.join(" and ", places) + ")");
    }

    /** Collects the place of each access of the race. Returns whether the report is complete. */
    private boolean readGoLine(String line) {
        if (GO_ACCESS.matcher(line).matches()) {
            wantsPlace = true;
        } else {
            collectPlace(GO_FRAME.matcher(line));
        }
        return line.equals(END_OF_GO_RACE);
    }

    /** Collects the first place, which is all that is needed. Returns whether the report is complete. */
    private boolean readValgrindLine(String line) {
        collectPlace(VALGRIND_FRAME.matcher(line));
        return !wantsPlace || !VALGRIND_DETAIL.matcher(line).matches();
    }

    private void collectPlace(Matcher frame) {
        if (wantsPlace && frame.matches()) {
            places.add(frame.group("place"));
            wantsPlace = false;
        }
    }
}
