package bench.report.index;

/**
 * A point in a run.
 *
 * @param position the number of an event in the journal, from 0
 * @param nanos    the time since the start of the run
 */
public record Moment(long position, long nanos) {

    public boolean isBefore(Moment other) {
        return position < other.position;
    }
}
