import module java.base;

/**
 * A wrong result of some releases, from {@code corrections.txt}. It explains the differences in these fields of
 * these commands.
 */
record Correction(List<String> releases, String wrongResult, List<String> fields, List<String> commands) {

    /** Each begins with its line {@code release}. */
    static List<Correction> all() throws IOException {
        String text = String.join("\n", TableRow.linesOf("corrections.txt"));
        return Stream.of(text.split("(?m)^(?=release )")).map(Correction::parse).toList();
    }

    private static Correction parse(String block) {
        Map<String, List<String>> values =
                block.lines()
                        .map(line -> line.split(" +", 2))
                        .collect(
                                Collectors.groupingBy(
                                        line -> line[0], Collectors.mapping(line -> line[1], Collectors.toList())));
        if (!values.keySet().equals(Set.of("release", "wrong", "fields", "$"))) {
            throw new IllegalArgumentException("A correction has the lines release, wrong, fields and $:\n" + block);
        }
        return new Correction(
                words(values.get("release")),
                String.join(" ", values.get("wrong")),
                words(values.get("fields")),
                values.get("$"));
    }

    private static List<String> words(List<String> lines) {
        return List.of(String.join(" ", lines).split(" "));
    }

    boolean explains(Difference difference) {
        return fields.stream().anyMatch(field -> Difference.isWithin(difference.field(), field));
    }
}
