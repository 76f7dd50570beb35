package bench.run.budget;

/**
 * What the nodes of a simulated run have done, in the things that take processor time. The counts are the same on every
 * machine.
 *
 * @param starts how often a node was started
 * @param wakeUps how often a timer gave a node a turn
 * @param messages all messages that were sent, including the lost ones and those of clients
 * @param characters the length of all their bodies together
 * @param isPastFinalRead whether a final read has succeeded. A run then goes on only to wait for missing values
 */
public record Work(
        long starts, long wakeUps, long messages, long lostMessages, long characters, boolean isPastFinalRead) {

    /** The work of a run that was not simulated, and so was not counted. */
    public static final Work NONE = new Work(0, 0, 0, 0, 0, false);
}
