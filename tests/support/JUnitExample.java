import module java.base;

/** The example of lib/docs/junit.md, as a reader would copy it. */
final class JUnitExample {

    private JUnitExample() {}

    static String page() throws IOException {
        return Files.readString(Shell.home().resolve("lib/docs/junit.md"));
    }

    /** Writes the test, and an edited copy of broadcast.java as its node. Returns the command's arguments. */
    static String[] writeTo(Path folder, UnaryOperator<String> edit) throws IOException {
        Files.copy(
                Shell.home().resolve("lib/Maelstrom.java"),
                Files.createDirectories(folder.resolve("lib")).resolve("Maelstrom.java"));
        Files.writeString(
                folder.resolve("my_broadcast.java"),
                edit.apply(Files.readString(Shell.home().resolve("broadcast.java"))));
        Files.writeString(folder.resolve("BroadcastTest.java"), page().split("```(java)?\n")[1]);
        return page().split("\n    maelstrom ")[1].lines().findFirst().orElseThrow().split(" ");
    }
}
