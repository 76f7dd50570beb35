package bench.scenario;

import module java.base;
import bench.base.UsageException;
import bench.base.shell.Arguments;
import bench.run.SimVersion;
import bench.run.TestOption;

/**
 * Converts between the two ways to write a seed with its label, the {@linkplain SimVersion number of its simulator}.
 * People see and type the short form, {@code --seed 17v8}. Parsers and stored files have the long form,
 * {@code --sim-version 8 --seed 17}.
 */
public final class SeedText {

    private static final String VERSION_FLAG = TestOption.SIM_VERSION.flag;

    /** The options whose values may have the short form. */
    private static final List<String> SEED_FLAGS = List.of("--seeds", "--seed", "--search-seed");

    /** Matches an argument in the short form, such as "17v8", "1..9v8" or "--seed=17v8". */
    private static final Pattern SHORT_FORM = Pattern.compile("(?i)(?<seed>(?:--[a-z-]+=)?-?[\\d.]+)v(?<version>.*)");

    /**
     * Matches the long form as {@link CommandWriter} writes it, right before {@code --bin}. Requiring {@code --bin}
     * keeps it from matching the user's own arguments, which come later and could look the same.
     */
    private static final Pattern LONG_FORM =
            Pattern.compile("(?: --sim-version (?<version>\\d+))?(?<seedOption> --seed -?\\d+)(?= --bin )");

    private static final Pattern VERSION_NUMBER = Pattern.compile("[1-9]\\d{0,8}");

    private SeedText() {}

    /** Returns a seed of this simulator with its label, such as {@code 17v8}. */
    public static String of(long seed) {
        return seed + "v" + SimVersion.CURRENT;
    }

    /** Returns the label for the seeds of a stored command, such as "v8". */
    public static String suffixOf(List<String> stored) {
        return "v" + SimVersion.ofStored(stored);
    }

    /**
     * Returns the command with each seed in the long form.
     *
     * @throws UsageException if a seed's label is no number, or another one than {@code --sim-version} has
     */
    public static List<String> expand(List<String> command) {
        Arguments typed = new Arguments(command);
        List<String> expanded = new ArrayList<>(command);
        // Goes backwards, so that an insertion does not shift the arguments that are still to come.
        for (int i = typed.options().size() - 1; i >= 0; i--) {
            String argument = command.get(i);
            Matcher shortForm = SHORT_FORM.matcher(argument);
            int flagIndex = argument.startsWith("--") ? i : i - 1; // "--seed=17v8" is one argument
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

    /** Checks that the label of a seed is a number, and that the command names no other. */
    private static void checkVersion(String version, String typedOption, Arguments command) {
        if (!VERSION_NUMBER.matcher(version).matches()) {
            throw new UsageException(typedOption + ": write a plain seed, or one as it was printed, such as " + of(17));
        }

        String commandVersion = command.value(VERSION_FLAG).orElse(version);
        if (!commandVersion.equals(version)) {
            throw new UsageException(
                    "%s and %s %s name different versions".formatted(typedOption, VERSION_FLAG, commandVersion));
        }
    }

    /** Returns a stored command line that repeats a run, with its seed in the short form. */
    public static String shorten(String command) {
        return LONG_FORM.matcher(command).replaceFirst(SeedText::shortForm);
    }

    private static String shortForm(MatchResult longForm) {
        String label = longForm.group("version");
        return longForm.group("seedOption") + "v" + (label != null ? label : SimVersion.OF_UNLABELLED_FILES);
    }

    /** Returns a command line with its seed in the short form, labelled as one of the simulator with this number. */
    public static String shorten(String command, int simVersion) {
        return LONG_FORM.matcher(command).replaceFirst("${seedOption}v" + simVersion);
    }
}
