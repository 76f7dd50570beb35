package bench.cli.test;

import module java.base;
import bench.base.shell.Arguments;
import bench.course.Catalogue.Challenge;
import bench.course.LevelHeader;
import bench.program.ShellWords;
import bench.run.TestOption;
import bench.run.TestOptions;

/**
 * An attempt at a level. If the user's options change the level's test, the test still runs, but does not count as a
 * pass of the level.
 *
 * @param official the options of the level's test, without a seed
 * @param header   what the program's header comments add for this level
 * @param typed    the options that the user has typed
 */
record LevelAttempt(Challenge challenge, TestOptions official, LevelHeader header, TestFlags typed)
        implements TestInput.Purpose {

    static LevelAttempt of(Challenge challenge, LevelHeader header, TestFlags typed) {
        return new LevelAttempt(challenge, challenge.test().reset(TestOption.SEED), header, typed);
    }

    /**
     * Combines what the user has typed with the level's options, and with what the program's header comments add.
     *
     * @param words    all arguments after the name of the command
     * @param nodeArgs the typed arguments for the nodes: first the stray ones, and then those after {@code --}
     */
    TestInput toInput(String bin, Arguments words, List<String> nodeArgs) {
        int strayCount = Math.max(0, nodeArgs.size() - words.args().size());
        List<String> stray = nodeArgs.subList(0, strayCount);

        List<String> withoutOperands = new ArrayList<>(typed.optionsExcept(Set.of("--bin")));
        withoutOperands.addAll(stray);
        if (words.all().contains("--")) { // it replaces the header's arguments, even if nothing follows it
            withoutOperands.add("--");
            withoutOperands.addAll(nodeArgs.subList(strayCount, nodeArgs.size()));
        }

        Arguments ofLevel = challenge.optionsWith(header).with(challenge.requireOption());
        Arguments asTest = new Arguments(withoutOperands).after(ofLevel.all()).startingWith("--bin", bin);
        return new TestInput(this, bin, typed, words, stray, asTest);
    }

    /** Returns the values of the options that the user has not typed. */
    TestOptions defaults() {
        return header.addTo(official);
    }

    /** Returns the level that the user passes if the test is valid, or nothing if the options change that test. */
    Optional<String> levelToPass() {
        return optionThatChangesTest().isEmpty() ? Optional.of(challenge.level()) : Optional.empty();
    }

    /** Returns a line with the level's {@code maelstrom test} command, or else with why this test cannot pass it. */
    String announcement(List<String> nodeArgs) {
        Optional<String> changingOption = optionThatChangesTest();
        if (changingOption.isEmpty()) {
            LevelHeader additions = LevelHeader.of(typed.test.over(defaults()), nodeArgs);
            String options = ShellWords.join(challenge.optionsWith(additions).all());
            return "Level " + challenge.level() + ": maelstrom test " + options;
        }

        String warning = changingOption.get() + " is not part of it, so this run does not count as passed.";
        String argsNote = nodeArgs.isEmpty() ? "" : " The nodes get: -- " + ShellWords.join(nodeArgs);
        return "Level " + challenge.level() + " with changes: " + warning + argsNote;
    }

    /**
     * Returns the first option that makes the test differ from the level's test, if there is one. A seed, its label and
     * additional requirements make no difference.
     */
    private Optional<String> optionThatChangesTest() {
        TestOptions actual = typed.test.over(official).validated();
        if (!actual.required().containsAll(official.required())) {
            return Optional.of("--require");
        }
        Optional<String> searchOption = Stream.of("--scenario", "--debug").filter(typed::isGiven).findFirst();
        if (searchOption.isPresent()) {
            return searchOption;
        }
        for (TestOption<?> option : typed.test.given()) {
            if (!Objects.equals(actual.identity().get(option), official.identity().get(option))) {
                return Optional.of(option.toString());
            }
        }
        return Optional.empty();
    }
}
