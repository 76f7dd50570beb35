package bench.run;

import module java.base;
import bench.base.io.LenientText;
import bench.base.io.LenientText.Unreadable;
import bench.base.io.PastedLines;
import bench.base.text.Printable;

/** Reads the file of {@code --nodes-file}, which has the name of one node on each line. */
public final class NodesFile {

    /** The line number of an error that concerns the whole file. */
    private static final int NO_LINE = 0;

    private NodesFile() {}

    /**
     * Returns the names in the order of the file. Blank lines are skipped.
     *
     * @throws Unreadable if the file cannot be read, has an invalid or repeated name, or has no or too many names
     */
    public static List<String> read(Path file) {
        List<String> lines = readText(file).lines().toList();
        Set<String> nodes = new LinkedHashSet<>();
        for (int i = 0; i < lines.size(); i++) {
            int lineNumber = i + 1;
            Optional<String> typographic = PastedLines.findTypographic(lines.get(i));
            if (typographic.isPresent()) {
                throw new Unreadable(file, lineNumber, typographic.get());
            }
            String name = lines.get(i).strip();
            if (name.isEmpty()) {
                continue;
            }
            if (!OptionsChecker.isNodeName(name)) {
                String problem =
                        "'%s' cannot be a node. Each line must be one name, %s"
                                .formatted(Printable.brief(name), OptionsChecker.NODE_NAME_RULE);
                throw new Unreadable(file, lineNumber, problem);
            }
            if (nodes.contains(name)) {
                throw new Unreadable(file, lineNumber, name + " is named twice");
            }
            nodes.add(name);
        }

        if (nodes.isEmpty() || nodes.size() > OptionsChecker.MAX_NODES) {
            String problem =
                    "it names %d nodes; --nodes-file needs from 1 to %d, one on each line"
                            .formatted(nodes.size(), OptionsChecker.MAX_NODES);
            throw new Unreadable(file, NO_LINE, problem);
        }
        return List.copyOf(nodes);
    }

    private static String readText(Path file) {
        try {
            return LenientText.read(file);
        } catch (NoSuchFileException e) {
            throw new Unreadable(file, NO_LINE, "the file of --nodes-file does not exist");
        } catch (IOException e) {
            throw new Unreadable(file, NO_LINE, "the file of --nodes-file cannot be read");
        }
    }
}
