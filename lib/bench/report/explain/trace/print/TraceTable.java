package bench.report.explain.trace.print;

import module java.base;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.Trace.Step;

/**
 * A trace that is laid out for one width. Its rows know their step, so they can be reordered and coloured.
 *
 * @param blocks   the printed steps in their order, and the notes between and below them
 * @param appendix the rows that follow the steps after an empty row, such as the listing of the code
 */
public record TraceTable(List<Block> blocks, List<String> appendix) {

    static final TraceTable EMPTY = new TraceTable(List.of(), List.of());

    /** The rows of one step, or of a note such as {@code 12 steps left out}, which has no step. */
    public record Block(Optional<Step> step, List<String> rows) {

        static Block note(List<String> rows) {
            return new Block(Optional.empty(), rows);
        }

        boolean isFailure() {
            return step.isPresent() && step.get().role() == Role.FAILURE;
        }
    }

    public boolean isEmpty() {
        return blocks.isEmpty();
    }

    /** Returns this table with a style, such as a colour, applied to the first row of each failing step. */
    public TraceTable highlighted(UnaryOperator<String> style) {
        List<Block> styled = new ArrayList<>();
        for (Block block : blocks) {
            List<String> rows = new ArrayList<>(block.rows);
            if (block.isFailure()) {
                rows.set(0, style.apply(rows.getFirst()));
            }
            styled.add(new Block(block.step, rows));
        }
        return new TraceTable(styled, appendix);
    }

    /** Returns all rows, in their natural order. */
    public List<String> rows() {
        List<String> rows = new ArrayList<>(rowsOf(blocks));
        if (!appendix.isEmpty()) {
            rows.add("");
            rows.addAll(appendix);
        }
        return rows;
    }

    static List<String> rowsOf(List<Block> blocks) {
        return blocks.stream().flatMap(block -> block.rows.stream()).toList();
    }
}
