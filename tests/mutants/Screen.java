import module java.base;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the bench has shown for a mutant that failed its level. Lines are those of the mutated script, by number.
 *
 * @param output     all that the test has printed
 * @param steps      how many steps of the trace are on the screen
 * @param executed   the lines that these steps have executed
 * @param expected   the lines that the unmutated script executes in such steps of the same scenario
 * @param reachable  the lines that the unmutated script executes anywhere in that scenario
 * @param listed     the lines whose text is on the screen
 * @param operations of the run that is shown, before its final phase
 * @param isFair     false if the unmutated script fails the run that is shown, too
 * @param millis     from the verdict to the trace
 * @param falseSteps what the {@link TraceOracle} says against the trace
 */
record Screen(
        String output,
        int steps,
        Set<Integer> executed,
        Set<Integer> expected,
        Set<Integer> reachable,
        Set<Integer> listed,
        long operations,
        boolean isShrunk,
        boolean isFair,
        long millis,
        List<String> falseSteps) {

    /** For a test that did not come to its end. */
    static Screen none(String why) {
        return new Screen(
                why,
                0,
                Set.of(),
                Set.of(),
                Set.of(),
                Set.of(),
                Long.MAX_VALUE,
                false,
                true,
                Long.MAX_VALUE,
                List.of("the trace could not be checked"));
    }

    /** Reads what a {@link TrialProcess} has returned: a screen, or why there is none. */
    static Screen parse(String answer) {
        return answer.startsWith("{") ? JsonMapper.shared().readValue(answer, Screen.class) : none(answer);
    }

    /** In ASCII, which every encoding of a pipe has. */
    String toJson() {
        return JsonMapper.shared().writer().with(JsonWriteFeature.ESCAPE_NON_ASCII).writeValueAsString(this);
    }
}
