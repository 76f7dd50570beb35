package bench.scenario;

import module java.base;
import bench.base.UsageException;
import bench.base.shell.Arguments;
import bench.rules.SimVersion;
import bench.run.TestOption;
import bench.run.TestOptions;

/**
 * Converts between the two ways to write a seed together with the simulator's version. People see and type the short
 * form, {@code --seed 17v2}. Parsers and stored files have the long form, {@code --sim-version 2 --seed 17}.
 */
public final class SeedText {

    private static final String VERSION_FLAG = TestOption.SIM_VERSION.flag;

    /** The options whose values may have the short form. */
    private static final List<String> SEED_FLAGS = List.of("--seeds", "--seed", "--search-seed");

    /** Matches an argument in the short form, such as "17v2", "1..9v2" or "--seed=17v2". */
    private static final Pattern SHORT_FORM = Pattern.compile("(?i)(?<seed>(?:--[a-z-]+=)?-?[\\d.]+)v(?<version>.*)");

    /**
     * Matches the long form as {@link CommandWriter} writes it, right before {@code --bin}. Requiring {@code --bin}
     * keeps it from matching the user's own arguments, which come later and could look the same.
     */
    private static final Pattern LONG_FORM =
            Pattern.compile(" --sim-version (?<version>\\d+)(?<seedOption> --seed -?\\d+)(?= --bin )");

    private SeedText() {}

    /** Returns the seed of a run, such as {@code 17v2}. Version 1 is the default, and is left out. */
    public static String of(TestOptions options) {
        String suffix = options.has(TestOption.SIM_VERSION) ? "v" + options.get(TestOption.SIM_VERSION) : "";
        return options.seed() + suffix;
    }

    /** Returns the seed of a search. The text always names the version, because a bare search seed means the latest. */
    public static String ofSearch(long seed, TestOptions options) {
        return seed + "v" + options.get(TestOption.SIM_VERSION);
    }

    /** Returns the suffix for the seeds of a command, such as "v2", or the empty string if it names no version. */
    public static String suffixOf(List<String> command) {
        return new Arguments(command).value(VERSION_FLAG).map(version -> "v" + version).orElse("");
    }

    /**
     * Returns the command with each seed in the long form.
     *
     * @throws UsageException if a seed names an unknown version, or another one than {@code --sim-version} does
     */
    public static List<String> expand(List<String> command) {
        Arguments typed = new Arguments(command);
        List<String> expanded = new ArrayList<>(command);
        // Goes backwards, so that an insertion does not shift the arguments that are still to come.
        for (int i = typed.options().size() - 1; i >= 0; i--) {
            String argument = command.get(i);
            Matcher shortForm = SHORT_FORM.matcher(argument);
            int flagIndex = argument.startsWith("--") ? i : i - 1; // "--seed=17v2" is one argument
            boolean isSeed = flagIndex >= 0 && shortForm.matches() && isSeedFlag(command.get(flagIndex));
            if (!isSeed) {
                continue;
            }

            String version = shortForm.group("version");
            String typedOption = String.join(" ", command.subList(flagIndex, i + 1));
            checkVersion(version, typedOption, typed);
            expanded.set(i, shortForm.group("seed"));
            expanded.addAll(flagIndex, List.of(VERSION_FLAG, version));
        }
        return expanded;
    }

    /** Whether an argument is one of the {@link #SEED_FLAGS}, with or without an attached value. */
    private static boolean isSeedFlag(String argument) {
        return SEED_FLAGS.contains(argument.replaceFirst("=.*", ""));
    }

    /** Checks that the version of a seed exists, and that the command names no other. */
    private static void checkVersion(String version, String typedOption, Arguments command) {
        boolean exists =
                IntStream.rangeClosed(1, SimVersion.LATEST).mapToObj(Integer::toString).anyMatch(version::equals);
        if (!exists) {
            String advice = "end it with one version from 1 to %d, as in 17v2 or 1..9v2".formatted(SimVersion.LATEST);
            throw new UsageException(typedOption + ": " + advice);
        }

        String commandVersion = command.value(VERSION_FLAG).orElse(version);
        if (!commandVersion.equals(version)) {
            throw new UsageException(
                    "%s and %s %s name different versions".formatted(typedOption, VERSION_FLAG, commandVersion));
        }
    }

    /** Returns a command line that repeats a run, with its seed in the short form. */
    public static String shorten(String command) {
        return LONG_FORM.matcher(command).replaceFirst("${seedOption}v${version}");
    }
}
