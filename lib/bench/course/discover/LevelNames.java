package bench.course.discover;

import module java.base;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;

/** Reads levels from the names of programs and folders: {@code ch3a}, {@code kafka_b}, {@code txn-single-node}. */
final class LevelNames {

    /** A challenge's number with the letters of its parts: {@code 3a}, {@code 03-c}, {@code 6bc}, {@code 3b2}. */
    private static final Pattern NUMBERED =
            Pattern.compile(
                    """
                    (?<![0-9]) 0? (?<challenge>[356])
                    (?<parts> -[a-e] | a?b?c?d?e? )      # one letter after a hyphen, or several in their order
                    (?= [0-9]? \\b                       # the word ends, perhaps with a version: 3b2
                      | \\k<challenge> [a-e] \\b )       # or with another part: 3d3e
                    """,
                    Pattern.COMMENTS);

    /** Only the letters, as the last word of a name. */
    private static final Pattern LETTERS = Pattern.compile("(?:^|-)(a?b?c?d?e?)$");

    /** A name that has only a number. Inside the folder of a workload, it counts the parts of that challenge. */
    static final Pattern PART = Pattern.compile("(?i)part[-_ ]?0?([1-5])(\\.\\w+)?");

    /** Words from fly.io's titles. The first match counts, so {@code multi-node-efficient} is the later level. */
    private static final List<Title> TITLES =
            List.of(
                    new Title("read-?uncommit", "6b"),
                    new Title("read-?commit", "6c"),
                    new Title("toleran.*-effici?en|(?<!in)effici?en.*toleran", "3c", "3d", "3e"),
                    new Title("effici?en.*(2|-ii|-two)$", "3e", "5c"),
                    new Title("effici?en.*(1|-i|-one)$", "3d", "5c"),
                    new Title("(?<!in)effici?en|performant", "3d", "3e", "5c"),
                    new Title("toleran|partition|\\bft\\b", "3c"),
                    new Title("multi(-?node|broadcast|kafka|txn|\\b)", "3b", "5b", "6b", "6c"),
                    new Title("single(-?node|broadcast|kafka|txn|\\b)", "3a", "5a", "6a"));

    private record Title(Pattern words, List<String> levels) {

        Title(String words, String... levels) {
            this(Pattern.compile(words), List.of(levels));
        }
    }

    private LevelNames() {}

    static List<Challenge> allOf(String workload) {
        return Catalogue.challenges().stream().filter(level -> level.workload().equals(workload)).toList();
    }

    /**
     * The levels of a workload that these names single out; empty if they do not. A number in any of the names counts
     * before letters, letters count before a title, and a title counts before {@code broadcast/part2}.
     *
     * @param names the program's name, and then those of the folders around it
     */
    static List<Challenge> in(List<String> names, String workload) {
        List<Challenge> levels = allOf(workload);
        List<BiPredicate<String, String>> rules = List.of(LevelNames::hasNumber, LevelNames::hasLetter);
        List<String> plain = names.stream().map(LevelNames::plain).toList();
        Stream<List<Challenge>> spelled =
                rules.stream()
                        .flatMap(rule ->
                                plain.stream()
                                        .map(name ->
                                                levels.stream()
                                                        .filter(level -> rule.test(name, level.level()))
                                                        .toList()));
        Stream<List<Challenge>> titled =
                plain.stream()
                        .flatMap(name ->
                                TITLES.stream()
                                        .filter(title -> title.words.matcher(name).find())
                                        .map(title ->
                                                levels.stream()
                                                        .filter(level -> title.levels.contains(level.level()))
                                                        .toList()));
        return Stream.concat(spelled, titled)
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElseGet(() -> byPart(plain, levels));
    }

    private static List<Challenge> byPart(List<String> names, List<Challenge> levels) {
        for (int i = 0; i + 1 < names.size(); i++) {
            Matcher part = PART.matcher(names.get(i));
            if (part.matches() && names.get(i + 1).matches(".*(broadcast|kafka|txn).*")) {
                return levels.stream().skip(Integer.parseInt(part.group(1)) - 1).limit(1).toList();
            }
        }
        return List.of();
    }

    /** In lower case, without its ending, and with a hyphen between words. */
    private static String plain(String name) {
        return name.replaceFirst("\\.[A-Za-z]+$", "")
                .replaceAll("([a-z])([A-Z])", "$1-$2")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-");
    }

    private static boolean hasNumber(String name, String level) {
        return NUMBERED.matcher(name)
                .results()
                .anyMatch(match ->
                        level.startsWith(match.group("challenge"))
                                && match.group("parts").contains(level.substring(1)));
    }

    private static boolean hasLetter(String name, String level) {
        Matcher letters = LETTERS.matcher(name);
        return level.length() > 1 && letters.find() && letters.group(1).contains(level.substring(1));
    }
}
