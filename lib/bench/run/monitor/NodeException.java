package bench.run.monitor;

import module java.base;
import bench.history.Thrown;
import bench.run.log.Occurrence;

/**
 * An exception that a node has logged.
 *
 * @param thrown the exception as it was known at its first line
 * @param withLaterFrames gives the exception with its frames, once the lines below it have been read
 */
record NodeException(Occurrence occurrence, Thrown thrown, Supplier<Thrown> withLaterFrames) {

    String node() {
        return occurrence.node();
    }

    long nanos() {
        return occurrence.nanos();
    }

    String text() {
        return thrown.text();
    }
}
