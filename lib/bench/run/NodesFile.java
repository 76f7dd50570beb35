package bench.run;

import module java.base;
import bench.base.io.LenientText;
import bench.base.io.LenientText.Unreadable;
import bench.base.text.Printable;

/** Reads the file of {@code --nodes-file}, which has the name of one node on each line. */
public final class NodesFile {

    private NodesFile() {}

    /** @throws Unreadable if the file cannot be read, or its names are not those of a cluster */
    public static List<String> read(Path file) {
        List<String> lines = text(file).lines().toList();
        Set<String> nodes = new LinkedHashSet<>();
        for (int i = 0; i < lines.size(); i++) {
            String name = LenientText.plain(lines.get(i)).strip();
            if (name.isEmpty()) {
                continue;
            }
            if (!OptionsChecker.isNodeName(name)) {
                throw new Unreadable(
                        file,
                        i + 1,
                        "'%s' cannot be a node. Each line must be one name, %s"
                                .formatted(Printable.brief(name), OptionsChecker.NODE_NAME_RULE));
            }
            if (!nodes.add(name)) {
                throw new Unreadable(file, i + 1, name + " is named twice");
            }
        }
        if (nodes.isEmpty() || nodes.size() > OptionsChecker.MAX_NODES) {
            throw new Unreadable(
                    file,
                    0,
                    "it names %d nodes; --nodes-file needs from 1 to %d, one on each line"
                            .formatted(nodes.size(), OptionsChecker.MAX_NODES));
        }
        return List.copyOf(nodes);
    }

    private static String text(Path file) {
        try {
            return LenientText.read(file);
        } catch (NoSuchFileException e) {
            throw new Unreadable(file, 0, "the file of --nodes-file does not exist");
        } catch (IOException e) {
            throw new Unreadable(file, 0, "the file of --nodes-file cannot be read");
        }
    }
}
