package bench.search.races;

import module java.base;
import bench.base.io.LenientText;
import bench.base.io.TemporaryFolder;
import bench.history.Event;
import bench.history.Journal;
import bench.node.LaunchSpec;
import bench.node.NodeDisks;
import bench.node.NodeFactory;
import bench.node.NodeFailure;
import bench.node.external.ExternalSimNode;
import bench.node.go.RaceBuild;
import bench.rules.Rule;
import bench.run.Simulator;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.search.pool.SimulationPool;

/**
 * Plays a few short stressed runs of a race build, and collects the detector's reports. The official test and its seed
 * decide the runs. Their histories are not checked, because no command could replay them with the ordinary build.
 *
 * @param launch how a node of the ordinary build is started
 */
public record RaceSearch(LaunchSpec launch, RaceBuild.Binary binary, Duration patience) {

    /** Starting a node is the largest cost, so a large cluster gets fewer runs. */
    private static final int NODE_STARTS = 10;

    private static final int MAX_RUNS = 3;

    /** A shorter stressed run would have several rounds, each with a long recovery. */
    private static final int SECONDS = 5;

    private static final int OPERATIONS_PER_SECOND = 30;
    private static final int FAULT_INTERVAL_SECONDS = 1;

    /** A run ends here, so that a node that sends much costs no more than others. */
    private static final int MAX_MESSAGES = 600;

    /**
     * Garbage collection can make two runs of a seed differ. With this setting, the first one comes at a heap of 64 MB.
     * A memory limit would not do: Go collects without a pause in a node that needs more.
     */
    private static final String GC_PERCENT = "1600";

    private record Run(List<DataRace> races, Optional<NodeFailure> broken) {}

    public RaceResult play(TestOptions official, SimulationPool pool) throws InterruptedException {
        List<TestOptions> tests = plan(official);
        List<Run> runs = pool.map(tests, (_, test) -> play(test));

        List<DataRace> races = new ArrayList<>();
        List<DataRace> withMoreClients = new ArrayList<>();
        for (int i = 0; i < runs.size(); i++) {
            boolean hasMoreClients = tests.get(i).settings().concurrency() > official.settings().concurrency();
            (hasMoreClients ? withMoreClients : races).addAll(runs.get(i).races);
        }
        Set<Set<String>> seen = new HashSet<>();
        boolean hasWorked = runs.stream().anyMatch(run -> run.broken.isEmpty() || !run.races.isEmpty());
        return new RaceResult(
                runs.size(),
                unseen(races, seen),
                unseen(withMoreClients, seen),
                hasWorked
                        ? Optional.empty()
                        : runs.getFirst().broken.map(broken -> "node %s %s".formatted(broken.node(), broken.reason())));
    }

    /**
     * A client waits for each reply, so with one client per node, the handlers of requests never overlap. The last run
     * then has two.
     */
    private static List<TestOptions> plan(TestOptions official) {
        int nodes = official.settings().nodes().size();
        int count = Math.clamp(NODE_STARTS / nodes, 1, MAX_RUNS);
        TestOptions test =
                official.stressed(SECONDS, OPERATIONS_PER_SECOND, FAULT_INTERVAL_SECONDS)
                        .waiving(Rule.STAGGER_STARTS); // nodes that start early would use up the messages of a run
        TestOptions crowded = test.withClients(Math.max(2 * nodes, test.settings().ownClients()));
        RandomGenerator random = new SplittableRandom(official.seed());
        return IntStream.range(0, count)
                .mapToObj(i -> (i > 0 && i == count - 1 ? crowded : test).withSeed(random.nextInt(Integer.MAX_VALUE)))
                .toList();
    }

    private static List<DataRace> unseen(List<DataRace> races, Set<Set<String>> seen) {
        return races.stream()
                .sorted(Comparator.comparing(race -> !race.isFatal()))
                .filter(race -> seen.add(race.lines()))
                .toList();
    }

    private Run play(TestOptions test) {
        try (TemporaryFolder logs = TemporaryFolder.create("races-");
                NodeDisks disks = NodeDisks.temporary()) {
            Optional<NodeFailure> broken = Optional.empty();
            try {
                broken =
                        Simulator.run(
                                        test,
                                        nodes(logs.path()),
                                        disks::of,
                                        new MessageLimit(),
                                        TestRun.Observer.NOBODY,
                                        patience)
                                .failure();
            } catch (MessageLimit.Reached e) {
                // The reports so far count.
            }
            return new Run(read(logs.path()), broken);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Each process gets a log, numbered in the order of their starts. A race build has stalls of its own. */
    private NodeFactory nodes(Path logs) {
        AtomicInteger starts = new AtomicInteger();
        return ExternalSimNode.patchedGo(launch)
                .madeBy(around -> {
                    Map<String, String> environment = new HashMap<>(launch.environment());
                    environment.put("GOGC", GC_PERCENT);
                    environment.put(
                            "GORACE", "atexit_sleep_ms=0 log_path=\"%s/%06d\"".formatted(logs, starts.addAndGet(1)));
                    LaunchSpec own = new LaunchSpec(launch.of(binary.file()).words(), launch.folder(), environment);
                    return ExternalSimNode.patchedGo(own).create(around.withoutStalls());
                });
    }

    private List<DataRace> read(Path logs) throws IOException {
        List<DataRace> races = new ArrayList<>();
        try (Stream<Path> files = Files.list(logs)) {
            for (Path file : files.sorted().toList()) {
                races.addAll(new RaceLog(binary.library()).races(LenientText.read(file)));
            }
        }
        return races;
    }

    /** Ends a run after {@link #MAX_MESSAGES}. */
    private static final class MessageLimit implements Journal {

        private static final class Reached extends RuntimeException {}

        private int received;

        @Override
        public void record(long nanos, Event event) {
            if (event instanceof Event.Recv && ++received == MAX_MESSAGES) {
                throw new Reached();
            }
        }
    }
}
