import module java.base;

/** Counts how often the screen of a detected mutant leads to the mutated line. */
record ExplanationTally(List<Case> cases) {

    static final String HEAD =
            """
            | level | detected | step on the screen | line on the screen | median operations | at most 10 operations |
            | --- | ---: | ---: | ---: | ---: | ---: |\
            """;

    private static final int FEW_OPERATIONS = 10;
    private static final String NO_STEP = "no step on the screen has the line";
    private static final String NO_LINE = "the line is not listed";
    private static final String LARGE_RUN = "more than " + FEW_OPERATIONS + " operations";

    /** The misses of a mutant that passes. To detect it is then no step back, even with a poor explanation. */
    static final List<String> UNDETECTED = List.of("not detected", NO_STEP, NO_LINE, LARGE_RUN);

    /** @param file has the screen */
    record Case(Mutant mutant, Screen screen, Path file) {

        boolean executesLine() {
            return screen.executed().contains(mutant.line());
        }

        boolean hasStep() {
            return executesLine() || screen.expected().contains(mutant.line());
        }

        boolean hasLine() {
            return screen.listed().contains(mutant.line());
        }

        boolean hasFalseStep() {
            return !screen.falseSteps().isEmpty();
        }

        boolean isSmall() {
            return screen.operations() <= FEW_OPERATIONS;
        }

        /** Each way in which the screen falls short, for the baseline. */
        List<String> misses() {
            List<String> misses = new ArrayList<>();
            if (!hasStep()) {
                misses.add(NO_STEP);
            }
            if (!hasLine()) {
                misses.add(NO_LINE);
            }
            if (!isSmall()) {
                misses.add(LARGE_RUN);
            }
            return misses;
        }

        /** What is untrue on the screen, whatever the mutant. */
        List<String> errors() {
            List<String> errors = new ArrayList<>();
            if (hasFalseStep()) {
                errors.add("the journal does not confirm the trace");
            }
            if (!screen.isFair()) {
                errors.add("the unmutated script fails, too");
            }
            return errors;
        }

        /** A line for the list of all mutants. */
        String describe() {
            List<String> flaws = Stream.of(misses(), errors(), screen.falseSteps()).flatMap(List::stream).toList();
            if (flaws.isEmpty()) {
                return "ok   %s (%s): %d ms".formatted(file, mutant.change(), screen.millis());
            }
            return "MISS %s (%s): %s (%d steps, %d operations%s%s)"
                    .formatted(
                            file,
                            mutant.change(),
                            String.join("; ", flaws),
                            screen.steps(),
                            screen.operations(),
                            screen.isShrunk() ? "" : ", not shrunk",
                            screen.reachable().contains(mutant.line()) ? "" : ", not executed by the unmutated script");
        }
    }

    String row(String name) {
        return "| %s | %d | %d | %d | %d | %d |"
                .formatted(
                        name,
                        cases.size(),
                        count(Case::hasStep),
                        count(Case::hasLine),
                        median(Screen::operations),
                        count(Case::isSmall));
    }

    String summary() {
        return """
        Step on the screen: %.0f %%; %d mutants execute the line, and %d would have
        Line on the screen: %.0f %%
        Operations: median %d; at most 10 in %.0f %%
        From the verdict to the trace: median %d ms, in a warm JVM
        The unmutated script passes %d of %d shrunk scenarios
        Traces with a step that the journal contradicts: %d\
        """
                .formatted(
                        percent(Case::hasStep),
                        count(Case::executesLine),
                        count(Case::hasStep) - count(Case::executesLine),
                        percent(Case::hasLine),
                        median(Screen::operations),
                        percent(Case::isSmall),
                        median(Screen::millis),
                        count(each -> each.screen.isShrunk() && each.screen.isFair()),
                        count(each -> each.screen.isShrunk()),
                        count(Case::hasFalseStep));
    }

    private long count(Predicate<Case> condition) {
        return cases.stream().filter(condition).count();
    }

    private double percent(Predicate<Case> condition) {
        return 100.0 * count(condition) / cases.size();
    }

    private long median(ToLongFunction<Screen> metric) {
        return cases.stream().map(Case::screen).mapToLong(metric).sorted().skip(cases.size() / 2).findFirst().orElse(0);
    }
}
