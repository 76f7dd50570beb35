package bench.search.races;

import module java.base;
import bench.base.io.TemporaryFolder;
import bench.history.Event;
import bench.history.Journal;
import bench.node.LaunchSpec;
import bench.node.NodeDisks;
import bench.node.NodeFactory;
import bench.node.NodeFailure;
import bench.node.external.ExternalSimNode;
import bench.node.go.RaceBuild;
import bench.run.Simulator;
import bench.run.TestOptions;
import bench.run.TestOptions.Waiver;
import bench.run.TestRun;
import bench.search.pool.SimulationPool;

/**
 * Looks for data races in a Go node. It makes a few short, stressed runs of the node's <i>race build</i>, which has
 * Go's race detector compiled in, and collects the detector's reports.
 *
 * <p>The official test and its seed determine the runs. Their histories are not checked, because no command could
 * replay them with the ordinary build.
 *
 * @param launch how a node of the ordinary build is started
 * @param binary the race build
 * @param nodeTimeout how long a node may compute, in real time, before it counts as stuck
 */
public record RaceSearch(LaunchSpec launch, RaceBuild.Binary binary, Duration nodeTimeout) {

    /** All runs together start about this many nodes. Starting a node costs most, so large clusters get fewer runs. */
    private static final int NODE_STARTS = 10;

    private static final int MAX_RUNS = 3;

    /** The time limit of a run. A shorter stressed run would have several rounds, each with a long recovery. */
    private static final int RUN_SECONDS = 5;

    private static final int OPERATIONS_PER_SECOND = 30;
    private static final int FAULT_INTERVAL_SECONDS = 1;

    /** A run ends when this many messages have arrived, so that a node that sends much costs no more than others. */
    private static final int MAX_MESSAGES = 600;

    /**
     * The value of {@code GOGC}, which puts off the first garbage collection until the heap has 64 MB. A collection can
     * make two runs of a seed differ. A memory limit would not do: Go collects all the time in a node that needs more.
     */
    private static final String GC_PERCENT = "1600";

    /** @param nodeFailure how a node ended the run early; empty if none did */
    private record Run(List<DataRace> races, Optional<NodeFailure> nodeFailure) {

        /** Whether the race build has worked, at least for long enough to report a race. */
        boolean hasWorked() {
            return nodeFailure.isEmpty() || !races.isEmpty();
        }
    }

    /** Makes the runs, and returns the races that they have found. */
    public RaceResult findRaces(TestOptions official, SimulationPool pool) throws InterruptedException {
        List<TestOptions> tests = planRuns(official);
        List<Run> runs = pool.map(tests, (_, test) -> run(test));

        List<DataRace> ofTest = new ArrayList<>();
        List<DataRace> withMoreClients = new ArrayList<>();
        for (int i = 0; i < runs.size(); i++) {
            boolean hasMoreClients = tests.get(i).settings().concurrency() > official.settings().concurrency();
            if (hasMoreClients) {
                withMoreClients.addAll(runs.get(i).races);
            } else {
                ofTest.addAll(runs.get(i).races);
            }
        }

        // A race that the test itself can cause is not listed again among those with more clients.
        List<DataRace> distinctOfTest = distinctFatalFirst(ofTest, List.of());
        List<DataRace> distinctWithMoreClients = distinctFatalFirst(withMoreClients, distinctOfTest);
        return new RaceResult(runs.size(), distinctOfTest, distinctWithMoreClients, whyNoRunWorked(runs));
    }

    /**
     * Returns the options of each run. A client waits for each reply, so with one client per node, the handlers of
     * requests never overlap. If there are several runs, the last one therefore has at least two clients per node.
     */
    private static List<TestOptions> planRuns(TestOptions official) {
        int nodeCount = official.settings().nodes().size();
        int runCount = Math.clamp(NODE_STARTS / nodeCount, 1, MAX_RUNS);
        TestOptions usual =
                official.stressed(RUN_SECONDS, OPERATIONS_PER_SECOND, FAULT_INTERVAL_SECONDS)
                        .waiving(Waiver.STAGGERED_STARTS); // nodes that start early would use up the messages of a run
        TestOptions overlapping = usual.withClients(Math.max(2 * nodeCount, usual.settings().ownClients()));

        RandomGenerator random = new SplittableRandom(official.seed());
        List<TestOptions> tests = new ArrayList<>();
        for (int i = 0; i < runCount; i++) {
            boolean isLastOfSeveral = i > 0 && i == runCount - 1;
            TestOptions test = isLastOfSeveral ? overlapping : usual;
            tests.add(test.withSeed(random.nextInt(Integer.MAX_VALUE)));
        }
        return tests;
    }

    /** Returns one race for each pair of lines, except for the pairs of the races that are already listed. */
    private static List<DataRace> distinctFatalFirst(List<DataRace> races, List<DataRace> alreadyListed) {
        Set<Set<String>> seenLines = new HashSet<>();
        alreadyListed.forEach(race -> seenLines.add(race.lines()));

        List<DataRace> fatalFirst = new ArrayList<>(races);
        fatalFirst.sort(Comparator.comparing(DataRace::isFatal).reversed());

        List<DataRace> distinct = new ArrayList<>();
        for (DataRace race : fatalFirst) {
            boolean isNew = seenLines.add(race.lines());
            if (isNew) {
                distinct.add(race);
            }
        }
        return List.copyOf(distinct);
    }

    /** Describes how a node ended the first run early. Returns empty if any run has worked. */
    private static Optional<String> whyNoRunWorked(List<Run> runs) {
        if (runs.stream().anyMatch(Run::hasWorked)) {
            return Optional.empty();
        }
        return runs.getFirst().nodeFailure.map(failure -> "node %s %s".formatted(failure.node(), failure.reason()));
    }

    private Run run(TestOptions test) {
        try (TemporaryFolder logs = TemporaryFolder.create("races-");
                NodeDisks disks = NodeDisks.temporary()) {
            Optional<NodeFailure> nodeFailure = simulate(test, raceBuildNodes(logs.path()), disks);
            return new Run(readRaces(logs.path()), nodeFailure);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Simulates a test up to the limit on messages. Returns how a node ended the run early, if one did. */
    private Optional<NodeFailure> simulate(TestOptions test, NodeFactory nodes, NodeDisks disks) {
        Journal limit = new MessageLimit();
        try {
            return Simulator.run(test, nodes, disks::of, limit, TestRun.Observer.NOBODY, nodeTimeout).failure();
        } catch (MessageLimit.Reached _) {
            return Optional.empty(); // the reports so far count
        }
    }

    /** Returns a factory for nodes of the race build. Each process gets its own log, numbered by its start. */
    private NodeFactory raceBuildNodes(Path logFolder) {
        AtomicInteger startCount = new AtomicInteger();
        NodeFactory ordinaryNodes = ExternalSimNode.patchedGo(launch);
        return ordinaryNodes.madeBy(context -> {
            LaunchSpec raceLaunch = raceLaunch(logFolder, startCount.incrementAndGet());
            // The race build stalls its goroutines by itself, so it needs no stalls from the simulator.
            return ExternalSimNode.patchedGo(raceLaunch).create(context.withoutStalls());
        });
    }

    private LaunchSpec raceLaunch(Path logFolder, int processNumber) {
        Map<String, String> environment = new HashMap<>(launch.environment());
        environment.put("GOGC", GC_PERCENT);
        environment.put("GORACE", "atexit_sleep_ms=0 log_path=\"%s/%06d\"".formatted(logFolder, processNumber));
        return new LaunchSpec(launch.of(binary.file()).commandLine(), launch.folder(), environment);
    }

    /** Returns the races in all logs of a run, in the order in which the processes started. */
    private List<DataRace> readRaces(Path logFolder) throws IOException {
        RaceLog parser = new RaceLog(binary.library());
        List<DataRace> races = new ArrayList<>();
        try (Stream<Path> files = Files.list(logFolder)) {
            for (Path file : files.sorted().toList()) {
                races.addAll(parser.parseRaces(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
            }
        }
        return races;
    }

    /** Aborts a run by an exception when {@link #MAX_MESSAGES} have arrived. */
    private static final class MessageLimit implements Journal {

        private static final class Reached extends RuntimeException {}

        private int arrivals;

        @Override
        public void record(long nanos, Event event) {
            if (event instanceof Event.Recv) {
                arrivals++;
                if (arrivals == MAX_MESSAGES) {
                    throw new Reached();
                }
            }
        }
    }
}
