package bench.cli.print.table;

import module java.base;
import bench.base.text.Printable;
import bench.report.cost.Profile.SourceLine;

/** Formats the cells that both tables of a run's profile have: a type of message, and the lines that send it. */
final class ProfileCells {

    /** A longer message type is truncated, to leave room for the other columns. */
    private static final int MAX_TYPE_LENGTH = 28;

    private ProfileCells() {}

    static String shortType(String type) {
        return Printable.truncated(Printable.text(type), MAX_TYPE_LENGTH);
    }

    /** Returns source lines in a short form, such as {@code node.java:21,34}. Files are sorted by name. */
    static String formatSourceLines(List<SourceLine> lines) {
        SortedMap<String, List<String>> numbersByFile = new TreeMap<>();
        for (SourceLine line : lines) {
            String fileName = new File(line.file()).getName();
            numbersByFile.computeIfAbsent(fileName, _ -> new ArrayList<>()).add(Integer.toString(line.line()));
        }

        List<String> places = new ArrayList<>();
        numbersByFile.forEach((file, numbers) -> places.add(Printable.text(file) + ":" + String.join(",", numbers)));
        return String.join(" ", places);
    }
}
