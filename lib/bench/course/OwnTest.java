package bench.course;

import module java.base;
import bench.base.shell.Arguments;
import bench.base.text.Misspelling;
import bench.workload.Workloads;

/** The options of a test without {@code -w}: those of a {@code // test:} line, or of a challenge; and whose. */
public record OwnTest(String source, List<String> options) {

    /** The options begin with a hyphen, unless the line is written as every example writes it. */
    private static final Pattern TEST_LINE = Pattern.compile(
            "(?:(?://|#)\\s*test:\\s+|\\s*(?://+|#+|/?\\*+|--|;+)\\s*(?i:test)\\s*:\\s*(?=--?\\w))(.+?)(?:\\s*\\*/)?");

    /** Words of fly.io's titles that are not in the name of the workload. */
    private static final Map<String, String> TITLES = Map.of("uniqueid", "unique-ids", "idgen", "unique-ids",
            "growonly", "g-counter", "replicatedlog", "kafka", "commitlog", "kafka", "transaction", "txn-rw-register",
            "totallyavailable", "txn-rw-register");

    /** A level in a name, such as {@code 3a}, {@code 3bc} or {@code challenge-4}. Other numbers may mean anything. */
    private static final Pattern LEVEL = Pattern.compile("(?i)(?:.*[^a-z0-9])?(?:(?:challenge|chapter|level|part"
            + "|exercise|task|ch|ex)[^a-z0-9]*0*([1-6][a-e]?)|0*([1-6][a-e])b?c?d?e?)(?:[^a-z0-9].*)?|0*([1-6])");
    /** Fly.io's titles have parts, too, so the 2 in {@code 3e-efficiency-part-2} is no level. */
    private static final Pattern PART_OF_LEVEL = Pattern.compile("(?i)([356][a-e]?)[^a-z0-9].*part[^a-z0-9]*[12]$");

    /** Matches what separates the words of a name: anything but letters, or the start of a word in camel case. */
    private static final Pattern WORD_BREAK = Pattern.compile("\\P{L}+|(?<=\\p{Ll})(?=\\p{Lu})");

    /** The options that the first of these files brings: the program, and the files among its arguments. */
    public static Optional<OwnTest> of(Path home, List<Path> files) throws IOException {
        for (Path file : files) {
            List<String> options = testLine(file);
            if (!options.isEmpty()) {
                return Optional.of(new OwnTest("the test line in " + file.getFileName(), options));
            }
        }
        for (Path file : files) {
            Optional<Catalogue.Challenge> challenge = Catalogue.ofFile(home, file);
            if (challenge.isPresent()) {
                return Optional.of(new OwnTest("the challenge " + challenge.get().name(), challenge.get().options()));
            }
        }
        return Optional.empty();
    }

    /** What a program says about its test; empty if nothing. */
    private static List<String> testLine(Path file) throws IOException {
        List<HeaderComments.Line> lines = HeaderComments.read(file, TEST_LINE);
        return Arguments.options(lines.stream().flatMap(line -> line.words().stream()).toList());
    }

    /** The workload that a script is for: its test line says so, or its name. */
    public static Optional<String> workload(Path home, Path file) throws IOException {
        boolean isReadable = Files.isRegularFile(file) && Files.isReadable(file);
        Arguments line = new Arguments(isReadable ? testLine(file) : List.of());
        Optional<String> workload = line.value("-w").or(() -> line.value("--workload"));
        return workload.isPresent() ? workload : workloadInName(home, file);
    }

    /** The workload with the longest name in the file's name: {@code my_unique_ids2.py} is for unique-ids. */
    public static Optional<String> workloadInName(Path home, Path file) throws IOException {
        return workloadNamedBy(home, file, Misspelling.letters(file.getFileName().toString())::contains);
    }

    /**
     * Returns the workload that whole words of a folder's name spell, as in {@code 02-UniqueIds}. Use this for a folder
     * that may be named after a person: {@code nechols} contains "echo", too.
     */
    public static Optional<String> workloadInWords(Path home, Path folder) throws IOException {
        Set<String> phrases = phrasesIn(folder.getFileName().toString());
        return workloadNamedBy(home, folder, term -> phrases.contains(term) || phrases.contains(term + "s"));
    }

    /** Returns each sequence of words in a name, joined and in lower case: for {@code G-Set}, g, gset and set. */
    private static Set<String> phrasesIn(String name) {
        List<String> words = List.of(WORD_BREAK.split(name));
        Set<String> phrases = new HashSet<>();
        for (int from = 0; from < words.size(); from++) {
            for (int to = from + 1; to <= words.size(); to++) {
                phrases.add(String.join("", words.subList(from, to)).toLowerCase(Locale.ROOT));
            }
        }
        return phrases;
    }

    /** @param isInName whether the file's name has a term, which is in lower case and has no separators */
    private static Optional<String> workloadNamedBy(Path home, Path file, Predicate<String> isInName)
            throws IOException {
        Map<String, String> workloads = new TreeMap<>();
        Workloads.names().forEach(name -> workloads.put(Misspelling.letters(name), name));
        for (Catalogue.Challenge challenge : Catalogue.tests(home)) {
            workloads.putIfAbsent(Misspelling.letters(challenge.script().replaceFirst("\\.\\w+$", "")),
                    challenge.workload());
        }
        return longestIn(isInName, workloads).or(() -> longestIn(isInName, TITLES)).or(() -> ofLevelInName(file));
    }

    private static Optional<String> longestIn(Predicate<String> isInName, Map<String, String> workloads) {
        return workloads.keySet().stream().filter(isInName).max(Comparator.comparingInt(String::length))
                .map(workloads::get);
    }

    private static Optional<String> ofLevelInName(Path file) {
        String name = file.getFileName().toString().replaceFirst("\\.\\w+$", "");
        Matcher level = LEVEL.matcher(PART_OF_LEVEL.matcher(name).replaceFirst("$1"));
        Optional<String> number = !level.matches() ? Optional.empty() : IntStream.rangeClosed(1, level.groupCount())
                .mapToObj(level::group).filter(Objects::nonNull).findFirst();
        return number.flatMap(found -> Catalogue.challenges().stream()
                .filter(each -> each.level().startsWith(found.toLowerCase(Locale.ROOT))).findFirst())
                .map(Catalogue.Challenge::workload);
    }
}
