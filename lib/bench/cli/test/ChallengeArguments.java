package bench.cli.test;

import module java.base;
import bench.base.UsageException;
import bench.base.shell.Arguments;
import bench.cli.options.Validation;
import bench.course.Catalogue.Challenge;
import bench.course.LevelHeader;
import bench.run.TestOptions;

/**
 * The arguments of {@code maelstrom challenge LEVEL FILE OPTIONS}, which this class turns into those of {@code
 * maelstrom test}.
 *
 * @param typedArguments all arguments after {@code challenge}
 * @param file           the operand FILE, or null if there is none
 */
record ChallengeArguments(Arguments typedArguments, String file, TestFlags flags, Validation validation) {

    /**
     * Combines what the user has typed with the level's options, and with what the program's header comments add for
     * this level. What the user has typed takes precedence.
     */
    TestInput mergeWith(Challenge challenge, TestOptions official) throws IOException {
        // The operands are LEVEL, and FILE unless --bin names the program. Picocli also puts them into flags.args.
        int operandCount = flags.bin == null ? 2 : 1;
        Arguments userOptions = withoutOperands(typedArguments.without("--bin"), operandCount);

        String bin = flags.bin != null ? flags.bin : file;
        if (bin == null) {
            String example =
                    "maelstrom challenge " + challenge.level() + " my_script.java " + userOptions.all().getFirst();
            throw new UsageException("The script comes right after the level: " + example);
        }

        LevelHeader header = challenge.headerOf(validation.context(), bin);
        Arguments levelOptions = challenge.optionsWith(header).with(challenge.requireOption());
        Arguments merged = userOptions.after(levelOptions.all()).startingWith("--bin", bin);

        List<String> nodeArgs = new ArrayList<>(flags.args.stream().skip(operandCount).toList());
        boolean replacesHeaderArgs = userOptions.all().contains("--");
        if (!replacesHeaderArgs) {
            nodeArgs.addAll(levelOptions.args());
        }
        return new TestInput(flags, bin, merged, official, header, List.copyOf(nodeArgs));
    }

    /**
     * Removes the first operands from the arguments. The commands that repeat a run are printed as {@code test} or
     * {@code why}, which take no LEVEL and no FILE.
     */
    private Arguments withoutOperands(Arguments arguments, int operandCount) {
        List<String> remaining = new ArrayList<>(arguments.all());
        for (String operand : flags.args.stream().limit(operandCount).toList()) {
            removeOperand(remaining, operand);
        }
        return new Arguments(remaining);
    }

    /** Removes the first occurrence of an operand that is not an option's value, as the 1 in {@code --rate 1} is. */
    private void removeOperand(List<String> arguments, String operand) {
        for (int i = 0; i < arguments.size(); i++) {
            boolean isValueOfOption = i > 0 && validation.takesValue(arguments.get(i - 1));
            if (arguments.get(i).equals(operand) && !isValueOfOption) {
                arguments.remove(i);
                return;
            }
        }
    }
}
