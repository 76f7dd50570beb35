package bench.cli.options;

import module java.base;
import bench.course.Catalogue.Challenge;
import bench.course.Catalogue;
import bench.engine.Engines;
import bench.workload.Workloads;

/**
 * The values that shell completion offers for options and parameters. Picocli's {@code completionCandidates} takes a
 * class, so each list of values is a class of its own.
 */
public final class Completions {

    private Completions() {}

    /** The names of the workloads, such as {@code broadcast}. */
    public static final class OfWorkloads extends ArrayList<String> {
        OfWorkloads() {
            super(Workloads.names());
        }
    }

    /** The names of the engines, such as {@code sim}. */
    public static final class OfEngines extends ArrayList<String> {
        OfEngines() {
            super(Engines.NAMES);
        }
    }

    /** The levels, such as {@code 3c}. The catalogue is read only when picocli asks for the values. */
    public static final class OfLevels implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Catalogue.levels().stream().map(Challenge::level).iterator();
        }
    }
}
