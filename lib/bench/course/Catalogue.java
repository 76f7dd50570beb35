package bench.course;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.io.FileTree;
import bench.base.io.LenientText;
import bench.base.io.Resource;
import bench.base.shell.Arguments;
import bench.base.text.Misspelling;
import bench.check.Requirement;
import bench.program.BinParser;
import bench.program.BuildException;
import bench.program.ShellWords;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.scenario.CommandReader;
import bench.verify.TestSpec;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The official tests of the levels, from {@code official_tests.txt}, and those that users add to devbox.json. */
public final class Catalogue {

    /** Their last level. The ones behind it are ours. */
    public static final String LAST_OF_FLY_IO = "6c";

    /** Server messages per operation on upstream Maelstrom, as the owner of a repository on GitHub reports them. */
    public record Published(String msgsPerOp, String owner, String repository) {
    }

    /** The lowest results of others that we have found, by level. lib/docs/benchmarks.md links to them. */
    public static final Map<String, Published> BEST_PUBLISHED = Map.of(
            "broadcast-efficient-1", new Published("7.75", "tirasundaraa", "gossip-glomers"),
            "broadcast-efficient-2", new Published("1.92", "teivah", "gossip-glomers"));

    /** The levels that are about cost, each with the levels whose earlier runs it is compared with. */
    public static final Map<String, List<String>> COST_COMPARISONS = Map.of(
            "3d", List.of("3d"), "3e", List.of("3e"), "5c", List.of("5c", "5b"));

    private static final String FILE = "devbox.json";
    private static final String TEST = "maelstrom test ";
    private static final Pattern TYPED_TEST = Pattern.compile("(?:.*[\\s/])?maelstrom\\s+test\\s+");

    /** Where devbox puts the words that follow {@code devbox run NAME --}. */
    private static final String MORE_WORDS = " \"$@\"";

    private static final List<Challenge> LEVELS = Resource.text("bench/course/official_tests.txt").lines()
            .filter(line -> !line.startsWith("#")).map(line -> line.split(" ", 4))
            .map(parts -> new Challenge(parts[0], parts[1], Requirement.named(List.of(parts[2].split(","))), parts[3]))
            .toList();

    /** JSON with what devbox allows there: comments, and a comma behind the last item. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA).build();

    private Catalogue() {
    }

    /** A test: its level, such as {@code 3d}, or nothing for somebody's own, and its command line. */
    public record Challenge(String level, String name, Set<Requirement> requirements, String command) {

        /** Whether it is one of the Gossip Glomers. The others are for those who have finished these. */
        public boolean isFlyIos() {
            return LEVELS.indexOf(this) <= LEVELS.indexOf(named(LAST_OF_FLY_IO).orElseThrow());
        }

        /** Returns the level after this one, or empty at the end of the course. */
        public Optional<Challenge> next() {
            return LEVELS.stream().dropWhile(other -> !other.equals(this)).skip(1).findFirst();
        }

        /** Returns the name of a learner's file without its extension, such as {@code broadcast} or {@code lin_kv}. */
        public String baseName() {
            return isFlyIos() ? script().replace(".java", "") : workload().replace('-', '_');
        }

        public String workload() {
            return arguments().value("-w").orElseThrow();
        }

        /** What follows {@code maelstrom test}. */
        Arguments arguments() {
            return new Arguments(ShellWords.split(FILE + ", " + name, command.substring(TEST.length())));
        }

        /** The script that plays it, such as {@code broadcast.java}. */
        public String script() {
            String bin = arguments().value("--bin").orElseThrow();
            return bin.substring(bin.lastIndexOf(' ') + 1);
        }

        public boolean isPlayedBy(Path home, Path file) {
            return FileTree.isSameFile(file, home.resolve(script()));
        }

        public List<String> options() {
            return arguments().without("--bin").all();
        }

        /** The official test, with the level's requirements. */
        public TestOptions test() {
            return CommandReader.parse(options()).with(TestOption.REQUIRE, requirements);
        }

        /** The test that this node must pass. */
        public TestSpec spec(String bin) {
            return TestSpec.of(bin, test()).withLevel(level);
        }

        /** The test of a program on the bench's own engines, with what its header asks for at this level. */
        public TestSpec benchSpec(Context context, String bin, long seed) throws IOException {
            return headerOf(context, bin).addTo(spec(bin).withSeed(seed).avoidingUpstream());
        }

        /** The header at this level of what {@code --bin} names. In a command, the last word is the program. */
        public LevelHeader headerOf(Context context, String bin) throws IOException {
            List<String> words = BinParser.isCommand(bin, context) ? ShellWords.split(bin) : List.of();
            return headerOf(context.resolve(words.isEmpty() ? bin : words.getLast()));
        }

        /** The header of a program at this level. */
        public LevelHeader headerOf(Path program) throws IOException {
            return LevelHeader.read(level, program);
        }

        /** The official options with those of a program's header, and after {@code --} the header's arguments. */
        public Arguments optionsWith(LevelHeader header) {
            return arguments().without("--bin").with(header.options()).withArgs(header.args());
        }

        /** The option that makes the official test a test of the level. */
        public List<String> requireOption() {
            return List.of("--require", Requirement.join(requirements));
        }

        /** Whether it names a workload and a program, and does without a shell. */
        private boolean isComplete() {
            try {
                return arguments().all().containsAll(List.of("-w", "--bin"));
            } catch (BuildException e) {
                return false;
            }
        }
    }

    /** All scripts of devbox.json, by their names, as they are without further words. */
    public static Map<String, String> commands(Path home) {
        Path file = home.resolve(FILE);
        try {
            String text = Files.exists(file) ? LenientText.read(file) : "";
            Map<String, String> commands = new LinkedHashMap<>();
            JSON.readTree(text).at("/shell/scripts").properties().forEach(script ->
                    commands.put(script.getKey(), command(script.getValue())));
            return commands;
        } catch (JacksonException e) {
            throw new LenientText.Unreadable(file, e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A script may be a list of lines, which a shell runs one after the other. */
    private static String command(JsonNode script) {
        Stream<JsonNode> lines = script.isArray() ? script.valueStream() : Stream.of(script);
        return lines.map(line -> line.asString().replace(MORE_WORDS, "").strip()).collect(Collectors.joining("\n"));
    }

    /** The tests of fly.io's levels, in their order: what people must pass to have finished. */
    public static List<Challenge> challenges() {
        return LEVELS.stream().filter(Challenge::isFlyIos).toList();
    }

    /** The same, and then those of the levels beyond. */
    public static List<Challenge> levels() {
        return LEVELS;
    }

    /** The levels, followed by the tests that a user has added to devbox.json or has changed there. */
    public static List<Challenge> tests(Path home) {
        Set<String> official = LEVELS.stream().map(Challenge::command).collect(Collectors.toSet());
        Stream<Challenge> own = commands(home).entrySet().stream()
                .flatMap(script -> Stream.of(script.getValue().split("\\s*(?:\\R|&&|;)\\s*"))
                        .map(line -> TYPED_TEST.matcher(line).replaceFirst(TEST))
                        .filter(line -> line.startsWith(TEST)).limit(1)
                        .map(line -> new Challenge("", script.getKey(), Set.of(), line)))
                .filter(test -> !official.contains(test.command()) && test.isComplete());
        return Stream.concat(LEVELS.stream(), own).toList();
    }

    /** The challenge of a level, such as {@code 3d}, or of a name, such as {@code broadcast-efficient-1}. */
    public static Optional<Challenge> named(String word) {
        String level = word.replaceAll("(?i)^(challenge|level)\\b|\\W", ""); // fly.io writes Challenge #3a
        return LEVELS.stream()
                .filter(challenge -> challenge.level().equalsIgnoreCase(level) || challenge.name().equals(word))
                .findFirst();
    }

    /** The level that somebody has typed. If there is none, names those it stands for, the nearest, or all. */
    public static Challenge require(String word) {
        Optional<Challenge> level = named(word);
        if (level.isPresent()) {
            return level.get();
        }
        List<Challenge> all = levels();
        Optional<String> nearest = Misspelling.nearest(word, all.stream().map(Challenge::name).toList());
        String parts = levels(all.stream().filter(each -> each.level().matches(Pattern.quote(word) + "\\D")
                || each.workload().equals(word)));
        throw new UsageException(!parts.isEmpty() ? "The levels of " + word + " are " + parts
                : "There is no level " + word + "; " + nearest.map(name -> "did you mean " + name + "?")
                        .orElse("there are " + levels(all.stream())));
    }

    private static String levels(Stream<Challenge> challenges) {
        return challenges.map(Challenge::level).collect(Collectors.joining(", "));
    }

    /**
     * The challenge that a file is named after, in any language: the last one that fly.io does not measure, because its
     * limits are a goal to choose, not the first thing to fail. Without one, it is a test of somebody's own.
     */
    static Optional<Challenge> ofFile(Path home, Path file) {
        return tests(home).stream()
                .filter(challenge -> stem(challenge.script()).equals(stem(file.getFileName().toString())))
                .filter(challenge -> !challenge.command().contains(" --max-"))
                .reduce((first, last) -> last.level().isEmpty() && !first.level().isEmpty() ? first : last);
    }

    private static String stem(String fileName) {
        return fileName.replaceFirst("\\.\\w+$", "");
    }
}
