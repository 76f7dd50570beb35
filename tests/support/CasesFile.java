import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;

/** A text file with cases, each below a comment. What a test answers to a line stands below it, indented. */
record CasesFile(Path file) {

    /** The file with this name in the folder of the tests. */
    static CasesFile named(String name) {
        return new CasesFile(Shell.home().resolve("tests").resolve(name));
    }

    List<String> cases() throws IOException {
        return List.of(Files.readString(file).split("(?m)^(?=# )"));
    }

    /** Compares the answers to the lines of a case with those in the file; with {@code REWRITE=1} it writes them. */
    void check(String text, Function<String, List<String>> answers) throws IOException {
        StringBuilder answered = new StringBuilder();
        for (String line : text.split("(?<=\n)")) {
            if (!line.startsWith("  ")) {
                answered.append(line);
                answers.apply(line.strip()).forEach(answer -> answered.append("  ").append(answer).append('\n'));
            }
        }
        check(text, answered.toString());
    }

    /** The same for a case with its answers. */
    void check(String text, String answered) throws IOException {
        if (!TestSwitch.REWRITE.isOn()) {
            assertEquals(text, answered);
        } else {
            Files.writeString(file, Files.readString(file).replace(text, answered));
        }
    }
}
