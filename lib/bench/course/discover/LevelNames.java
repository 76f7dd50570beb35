package bench.course.discover;

import module java.base;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;

/**
 * Recognizes levels in the names of programs and folders, such as {@code ch3a}, {@code kafka_b} or
 * {@code txn-single-node}. Fly.io's challenges 3, 5 and 6 have several levels each, which are told apart by a letter.
 */
final class LevelNames {

    // Except for NUMBERED_PART, the patterns apply to normalized names, which are in kebab case: "multi-node-2".

    /** The number 3, 5 or 6, with an optional leading zero, and not as the end of a longer number such as 13. */
    private static final String CHALLENGE_NUMBER = "(?<![0-9])0?(?<challenge>[356])";

    /** The letters of any levels in alphabetical order, such as "b" or "de". It also matches the empty string. */
    private static final String LETTERS_IN_ORDER = "a?b?c?d?e?";

    /** A single letter after a hyphen, as in "3-c". */
    private static final String HYPHEN_AND_LETTER = "-[a-e]";

    /** The end of a word, perhaps after a version as in "3b2". This keeps "3dev" from meaning levels 3d and 3e. */
    private static final String END_OF_WORD = "[0-9]?\\b";

    /** A further level of the same challenge, such as the "3e" in "3d3e". */
    private static final String FURTHER_LEVEL = "\\k<challenge>[a-e]\\b";

    /** Matches a challenge's number with the letters of its levels: {@code 3a}, {@code 03-c}, {@code 6bc}. */
    private static final Pattern NUMBER_AND_LETTERS =
            Pattern.compile(
                    CHALLENGE_NUMBER
                            + ("(?<letters>" + anyOf(HYPHEN_AND_LETTER, LETTERS_IN_ORDER) + ")")
                            + followedBy(anyOf(END_OF_WORD, FURTHER_LEVEL)));

    /** Matches only the letters of levels, as the last word of a name: {@code kafka-b}, {@code broadcast-de}. */
    private static final Pattern TRAILING_LETTERS = Pattern.compile("(?:^|-)(?<letters>" + LETTERS_IN_ORDER + ")$");

    /**
     * Matches a name such as {@code part2} or {@code Part_02.py}. Inside the folder of a workload, the number counts
     * the levels of that challenge, so {@code broadcast/part2} is level 3b.
     */
    static final Pattern NUMBERED_PART = Pattern.compile("(?i)part[-_ ]?0?(?<number>[1-5])(\\.\\w+)?");

    /** The stem of "efficient" and "efficiency", and of the misspelling "efficent". */
    private static final String EFFICIENT = "effici?en";

    private static final String EFFICIENT_NOT_INEFFICIENT = "(?<!in)" + EFFICIENT;

    /** The stem of "tolerant" and "tolerance". */
    private static final String TOLERANT = "toleran";

    /** Both words in either order, as in "fault-tolerant-efficient". */
    private static final String TOLERANT_AND_EFFICIENT =
            anyOf(TOLERANT + ".*-" + EFFICIENT, EFFICIENT_NOT_INEFFICIENT + ".*" + TOLERANT);

    // Fly.io calls levels 3d and 3e "Efficient Broadcast, Part I" and "Part II".
    private static final String ENDS_WITH_ONE = ".*(1|-i|-one)$";
    private static final String ENDS_WITH_TWO = ".*(2|-ii|-two)$";

    /** What may follow "single" or "multi": "multinode" and "multi-kafka" name levels, but "multiply" does not. */
    private static final String NODE_OR_WORKLOAD = "(-?node|broadcast|kafka|txn|\\b)";

    /**
     * Words from fly.io's titles of the levels. The first match counts, so {@code multi-node-efficient} means the
     * efficient levels, and not the multi-node one.
     */
    private static final List<Title> TITLES =
            List.of(
                    new Title("read-?uncommit", "6b"),
                    new Title("read-?commit", "6c"),
                    new Title(TOLERANT_AND_EFFICIENT, "3c", "3d", "3e"),
                    new Title(EFFICIENT + ENDS_WITH_TWO, "3e", "5c"),
                    new Title(EFFICIENT + ENDS_WITH_ONE, "3d", "5c"),
                    new Title(anyOf(EFFICIENT_NOT_INEFFICIENT, "performant"), "3d", "3e", "5c"),
                    new Title(anyOf(TOLERANT, "partition", "\\bft\\b"), "3c"), // "ft" is short for fault-tolerant
                    new Title("multi" + NODE_OR_WORKLOAD, "3b", "5b", "6b", "6c"),
                    new Title("single" + NODE_OR_WORKLOAD, "3a", "5a", "6a"));

    /** A pattern for words in a name, and the levels of any workload that these words may mean. */
    private record Title(Pattern words, List<String> levels) {

        Title(String words, String... levels) {
            this(Pattern.compile(words), List.of(levels));
        }
    }

    /** One way to read levels from a normalized name. */
    private interface NamingRule {
        /** Returns those of the given levels that the name refers to. */
        List<Challenge> select(String name, List<Challenge> levels);
    }

    /** From the most reliable rule to the least. */
    private static final List<NamingRule> RULES =
            List.of(LevelNames::byNumberAndLetters, LevelNames::byTrailingLetters, LevelNames::byTitle);

    private LevelNames() {}

    /** Returns a regex that matches any of these regexes. */
    private static String anyOf(String... regexes) {
        return "(?:" + String.join("|", regexes) + ")";
    }

    /** Returns a lookahead, which requires this regex to match next, but does not consume the text. */
    private static String followedBy(String regex) {
        return "(?=" + regex + ")";
    }

    /** Returns fly.io's levels that have this workload. */
    static List<Challenge> allLevelsOf(String workload) {
        return Catalogue.challenges().stream().filter(level -> level.workload().equals(workload)).toList();
    }

    /**
     * Returns the levels of a workload that the names single out, or an empty list if they single out none. Each rule
     * is tried on all names before the next rule is, and a numbered part is the last resort.
     *
     * @param names the program's name, followed by the names of the folders around it, from the innermost outwards
     */
    static List<Challenge> levelsIn(List<String> names, String workload) {
        List<Challenge> levels = allLevelsOf(workload);
        List<String> normalizedNames = names.stream().map(LevelNames::normalize).toList();

        for (NamingRule rule : RULES) {
            for (String name : normalizedNames) {
                List<Challenge> selected = rule.select(name, levels);
                if (!selected.isEmpty()) {
                    return selected;
                }
            }
        }
        return byNumberedPart(normalizedNames, levels);
    }

    /** Converts a name to kebab case without an extension: {@code MultiNode_2.py} becomes {@code multi-node-2}. */
    private static String normalize(String name) {
        String withoutExtension = name.replaceFirst("\\.[A-Za-z]+$", "");
        String withoutCamelCase = withoutExtension.replaceAll("([a-z])([A-Z])", "$1-$2").toLowerCase(Locale.ROOT);
        return withoutCamelCase.replaceAll("[^a-z0-9]+", "-");
    }

    private static List<Challenge> byNumberAndLetters(String name, List<Challenge> levels) {
        return levels.stream().filter(level -> hasNumberAndLetter(name, level)).toList();
    }

    private static boolean hasNumberAndLetter(String name, Challenge level) {
        return NUMBER_AND_LETTERS
                .matcher(name)
                .results()
                .filter(match -> level.level().startsWith(match.group("challenge")))
                .anyMatch(match -> match.group("letters").contains(letterOf(level)));
    }

    private static List<Challenge> byTrailingLetters(String name, List<Challenge> levels) {
        Matcher match = TRAILING_LETTERS.matcher(name);
        if (!match.find()) {
            return List.of();
        }
        String letters = match.group("letters");
        return levels.stream()
                .filter(level -> !letterOf(level).isEmpty() && letters.contains(letterOf(level)))
                .toList();
    }

    /** Returns "b" for level 3b, and "" for a level without a letter. */
    private static String letterOf(Challenge level) {
        return level.level().substring(1);
    }

    private static List<Challenge> byTitle(String name, List<Challenge> levels) {
        for (Title title : TITLES) {
            List<Challenge> selected = levels.stream().filter(level -> title.levels.contains(level.level())).toList();
            if (!selected.isEmpty() && title.words.matcher(name).find()) {
                return selected;
            }
        }
        return List.of();
    }

    /** Looks for a name such as {@code part2} directly inside a folder that is named after a challenge. */
    private static List<Challenge> byNumberedPart(List<String> names, List<Challenge> levels) {
        for (int i = 0; i + 1 < names.size(); i++) {
            Matcher part = NUMBERED_PART.matcher(names.get(i));
            String parentName = names.get(i + 1);
            if (part.matches() && parentName.matches(".*(broadcast|kafka|txn).*")) {
                int index = Integer.parseInt(part.group("number")) - 1;
                return index < levels.size() ? List.of(levels.get(index)) : List.of();
            }
        }
        return List.of();
    }
}
