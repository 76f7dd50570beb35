import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.report.explain.trace.print.LastScreen;
import org.junit.jupiter.api.Test;

/** The order of made-up failures. Each step takes two rows. */
class LastScreenTest {

    private static final List<String> HEADLINE = List.of("✗ It is lost.");
    private static final List<String> HEAD = List.of("✗ It is lost.", "  A wrote it.", "");
    private static final List<String> GAP = List.of("");

    private static List<String> steps(int first, int last, int failing) {
        return IntStream.rangeClosed(first, last)
                .boxed()
                .flatMap(step ->
                        Stream.of(
                                "%s %2d  1.000  A → n0  read".formatted(step == failing ? "✗" : " ", step),
                                "      · a change"))
                .toList();
    }

    private static List<String> listing(int lines) {
        return IntStream.rangeClosed(1, lines).mapToObj("  1  %d | code"::formatted).toList();
    }

    private static List<String> joined(List<List<String>> parts) {
        return parts.stream().flatMap(List::stream).toList();
    }

    private static List<String> rows(List<String> steps, List<String> listing) {
        return new LastScreen(HEADLINE, HEAD, joined(List.of(steps, GAP, listing)), List.of()).rowsForConsole();
    }

    @Test
    void aShortFailureKeepsItsOrder() {
        assertEquals(joined(List.of(HEAD, steps(1, 6, 6), GAP, listing(16))), rows(steps(1, 6, 6), listing(16)));
    }

    @Test
    void aLongListingGoesAboveTheTrace() {
        assertEquals(joined(List.of(listing(17), GAP, HEAD, steps(1, 6, 6))), rows(steps(1, 6, 6), listing(17)));
    }

    @Test
    void aLongTraceIsFollowedByItsHeadline() {
        assertEquals(
                joined(List.of(listing(3), GAP, HEAD, steps(1, 40, 38), GAP, HEADLINE)),
                rows(steps(1, 40, 38), listing(3)));
    }

    @Test
    void aFailingStepThatManyOthersFollowIsRepeated() {
        assertEquals(
                joined(List.of(listing(3), GAP, HEAD, steps(1, 40, 9), GAP, HEADLINE, GAP, steps(7, 9, 9))),
                rows(steps(1, 40, 9), listing(3)));
    }

    @Test
    void aWindowOpensAtTheTopIfTheFailingStepIsInSight() {
        assertEquals(joined(List.of(HEAD, steps(1, 6, 6), GAP, listing(6))), window(steps(1, 6, 6)));
    }

    @Test
    void otherwiseTheFailingStepIsCopiedBelowTheHead() {
        List<String> excerpt = joined(List.of(List.of("  The last steps up to the failure:"), steps(17, 20, 20)));
        List<String> trace = joined(List.of(List.of("  The trace from its start:"), steps(1, 4, 20)));
        assertEquals(joined(List.of(HEAD, excerpt, GAP, trace)), window(steps(1, 40, 20)));
    }

    @Test
    void aHeadThatFillsTheWindowIsFollowedByTheTraceAlone() {
        LastScreen screen = new LastScreen(HEADLINE, HEAD, steps(1, 40, 20), List.of());
        assertEquals(screen.rowsInNaturalOrder(), screen.rowsForScrollableWindow(HEAD.size()));
    }

    private static List<String> window(List<String> steps) {
        int height = 22;
        List<String> page =
                new LastScreen(HEADLINE, HEAD, joined(List.of(steps, GAP, listing(50))), List.of())
                        .rowsForScrollableWindow(height);
        return page.stream().limit(height).toList();
    }
}
