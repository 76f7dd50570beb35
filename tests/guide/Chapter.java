import module java.base;

/** A page of the guide, as the parts that can be checked. */
record Chapter(String name, String text) {

    static final Path FOLDER = Shell.home().resolve("lib/docs/guide");

    private static final Pattern PART =
            Pattern.compile(
                    "(?ms)^\\$ ([^\n]*)\n(.*?)(?=^\\$ |^```)"
                            + "|!\\[[^\n]*]\\((pictures/[^)]+)\\)(?:\n<!--([^\n]*)-->)?");
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#]+\\.java)");

    sealed interface Part {}

    /** @param output some of its lines, in which {@code …} stands for any text */
    record Command(String line, List<String> output) implements Part {}

    /** @param focus the comment below it, which {@link Focus} reads; may be empty */
    record Picture(Path file, String focus) implements Part {}

    static List<Chapter> all() throws IOException {
        List<Chapter> chapters = new ArrayList<>();
        try (Stream<Path> files = Files.list(FOLDER)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".md")).sorted().toList()) {
                chapters.add(new Chapter(file.getFileName().toString(), Files.readString(file)));
            }
        }
        return chapters;
    }

    /** Those that the variable CHAPTERS names, as in {@code raft|kafka}. Without it, all. */
    static List<Chapter> chosen() throws IOException {
        String names = System.getenv().getOrDefault("CHAPTERS", ".*");
        return all().stream().filter(chapter -> chapter.name.matches("(" + names + ")\\.md")).toList();
    }

    /** Its commands and pictures, in their order. */
    List<Part> parts() {
        return PART.matcher(text.replaceAll("\\\\\n *", ""))
                .results()
                .<Part>map(part ->
                        part.group(3) == null
                                ? new Command(part.group(1), part.group(2).lines().toList())
                                : new Picture(FOLDER.resolve(part.group(3)), Objects.toString(part.group(4), "")))
                .toList();
    }

    List<String> blocks(String language) {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(text)
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    List<Path> linkedFiles() {
        return LINK.matcher(text).results().map(link -> FOLDER.resolve(link.group(1))).toList();
    }

    /** Its text up to the sources, without blocks of code and the targets of links. */
    String prose() {
        return text.replaceAll("(?s)```.*?```|]\\(.*?\\)|## Sources.*", "");
    }

    @Override
    public String toString() {
        return name;
    }
}
