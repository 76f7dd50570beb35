package bench.scenario;

import module java.base;
import bench.base.UsageException;
import bench.base.shell.Arguments;
import bench.rules.SimVersion;
import bench.run.TestOption;
import bench.run.TestOptions;

/** Seeds as people see and type them: {@code --seed 17v2} is short for {@code --sim-version 2 --seed 17}. */
public final class SeedText {

    private static final String VERSION = TestOption.SIM_VERSION.flag;
    private static final List<String> OPTIONS = List.of("--seeds", "--seed", "--search-seed");
    private static final Pattern VERSIONED = Pattern.compile("(?i)((?:--[a-z-]+=)?-?[\\d.]+)v(.*)");

    /** In a command of {@link CommandWriter}, before any text of the user. */
    private static final Pattern WRITTEN = Pattern.compile(" --sim-version (\\d+)( --seed -?\\d+)(?= --bin )");

    private SeedText() {}

    /** Such as {@code 17v2}. A seed without a version means version 1. */
    public static String of(TestOptions run) {
        return run.seed() + (run.has(TestOption.SIM_VERSION) ? "v" + run.get(TestOption.SIM_VERSION) : "");
    }

    /** The seed of a search always names its version. Without one, it would mean whichever is the latest. */
    public static String ofSearch(long seed, TestOptions test) {
        return seed + "v" + test.get(TestOption.SIM_VERSION);
    }

    /** What follows each seed of a command: nothing unless it names a version. */
    public static String suffixOf(List<String> command) {
        return new Arguments(command).value(VERSION).map("v"::concat).orElse("");
    }

    /** Gives a command the long form, which parsers and files have. */
    public static List<String> expand(List<String> command) {
        Arguments typed = new Arguments(command);
        List<String> all = new ArrayList<>(command);
        for (int i = typed.options().size() - 1; i >= 0; i--) {
            Matcher seed = VERSIONED.matcher(command.get(i));
            int flag = command.get(i).startsWith("--") ? i : i - 1;
            if (seed.matches() && flag >= 0 && OPTIONS.contains(command.get(flag).replaceFirst("=.*", ""))) {
                String given = String.join(" ", command.subList(flag, i + 1));
                boolean exists =
                        IntStream.rangeClosed(1, SimVersion.LATEST)
                                .mapToObj(Integer::toString)
                                .anyMatch(seed.group(2)::equals);
                UsageException.require(
                        exists,
                        "%s: end it with one version from 1 to %d, as in 17v2 or 1..9v2"
                                .formatted(given, SimVersion.LATEST));
                String named = typed.value(VERSION).orElse(seed.group(2));
                UsageException.require(
                        named.equals(seed.group(2)),
                        "%s and %s %s name different versions".formatted(given, VERSION, named));
                all.set(i, seed.group(1));
                all.addAll(flag, List.of(VERSION, named));
            }
        }
        return all;
    }

    /** Gives the short form to a command line that repeats a run. */
    public static String shorten(String command) {
        return WRITTEN.matcher(command).replaceFirst("$2v$1");
    }
}
