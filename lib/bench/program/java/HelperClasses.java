package bench.program.java;

import module java.base;

/** Tells the helper's classes from those of a script, which may have names such as {@code MaelstromUtils}. */
public final class HelperClasses {

    /** The top-level classes of {@code lib/Maelstrom.java}, and of all its earlier versions. */
    private static final Set<String> NAMES =
            Set.of(
                    "Maelstrom",
                    "MaelstromHost",
                    "MaelstromKv",
                    "MaelstromLambdas",
                    "MaelstromNames",
                    "MaelstromParcels",
                    "MaelstromProcess",
                    "MaelstromProtocol",
                    "MaelstromScheduler");

    private HelperClasses() {}

    /** @param name a binary name, such as {@code Maelstrom$Node} */
    public static boolean contains(String name) {
        int nested = name.indexOf('$');
        return NAMES.contains(nested < 0 ? name : name.substring(0, nested));
    }

    /** @param name of a source file or a class file */
    public static boolean containsFile(String name) {
        return contains(name.replaceFirst("\\.(java|class)$", ""));
    }
}
