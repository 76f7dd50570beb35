import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.print.LastScreen;
import bench.report.explain.trace.print.TraceTable;
import bench.report.explain.trace.print.TraceTable.Block;
import org.junit.jupiter.api.Test;

/** The order of made-up failures. Each step takes two rows. */
class LastScreenTest {

    private static final List<String> HEADLINE = List.of("✗ It is lost.");
    private static final List<String> HEAD = List.of("✗ It is lost.", "  A wrote it.", "");
    private static final List<String> GAP = List.of("");

    private static List<Block> steps(int first, int last, int failing) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(number -> number == failing ? block(number, Role.FAILURE, 0) : block(number, Role.CAUSE, 2))
                .toList();
    }

    private static Block block(int number, Role role, int rank) {
        Trace.Step step =
                new Trace.Step(
                        new Trace.Place(number, 0, "", List.of()),
                        Trace.Kind.MESSAGE,
                        role,
                        rank,
                        new Trace.Wording("A → n0", "read", "", ""),
                        new Trace.Execution(Optional.empty(), List.of(), Map.of(), List.of(), Map.of()),
                        Optional.empty());
        return new Block(Optional.of(step), List.of("step " + number, "  · a change"));
    }

    private static List<String> text(int first, int last) {
        return new TraceTable(steps(first, last, 0), List.of()).rows();
    }

    private static List<String> listing(int lines) {
        return IntStream.rangeClosed(1, lines).mapToObj("  1  %d | code"::formatted).toList();
    }

    private static List<String> joined(List<List<String>> parts) {
        return parts.stream().flatMap(List::stream).toList();
    }

    private static List<String> rows(List<Block> steps, List<String> listing) {
        return new LastScreen(HEADLINE, HEAD, new TraceTable(steps, listing), List.of()).rowsForConsole();
    }

    @Test
    void aShortFailureKeepsItsOrder() {
        assertEquals(joined(List.of(HEAD, text(1, 6), GAP, listing(16))), rows(steps(1, 6, 6), listing(16)));
    }

    @Test
    void aLongListingGoesAboveTheTrace() {
        assertEquals(joined(List.of(listing(17), GAP, HEAD, text(1, 6))), rows(steps(1, 6, 6), listing(17)));
    }

    @Test
    void aLongTraceIsFollowedByItsHeadline() {
        assertEquals(
                joined(List.of(listing(3), GAP, HEAD, text(1, 40), GAP, HEADLINE)), rows(steps(1, 40, 38), listing(3)));
    }

    @Test
    void aFailingStepThatManyOthersFollowIsRepeated() {
        assertEquals(
                joined(List.of(listing(3), GAP, HEAD, text(1, 40), GAP, HEADLINE, GAP, text(7, 9))),
                rows(steps(1, 40, 9), listing(3)));
    }
}
