package bench.cli.options;

import module java.base;
import bench.course.Catalogue.Challenge;
import bench.course.Catalogue;
import bench.engine.Engines;
import bench.workload.Workloads;

/** The values that a shell offers for options and parameters. */
public final class Completions {

    private Completions() {}

    public static final class OfWorkloads extends ArrayList<String> {
        OfWorkloads() {
            super(Workloads.names());
        }
    }

    public static final class OfEngines extends ArrayList<String> {
        OfEngines() {
            super(Engines.NAMES);
        }
    }

    public static final class OfLevels implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Catalogue.levels().stream().map(Challenge::level).iterator();
        }
    }
}
