import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Status;
import bench.course.Catalogue;
import bench.history.Event;
import bench.history.History;
import bench.history.Journal;
import bench.net.Message;
import bench.testkit.Cluster;
import bench.testkit.ClusterBuilder;
import bench.testkit.PendingRequest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What scripts of this repository promise beyond the challenges. They are compiled once for a class. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("quick")
abstract class ScriptPromise {

    /** A latency between servers. The clients of a {@link Cluster} have none. */
    static final Duration HOP = Duration.ofMillis(50);

    /** Besides its latency, a message takes a fraction of a millisecond, and one to a service up to 3 ms. */
    static final Duration HANDLING = Duration.ofMillis(5);

    private final List<Path> files;
    Scripts scripts;

    /** @param files relative to the repository, without their ending; their names differ */
    ScriptPromise(String... files) {
        this.files = Stream.of(files).map(file -> Shell.home().resolve(file + ".java")).toList();
    }

    @BeforeAll
    void compile(@TempDir Path classes) throws IOException {
        scripts = Scripts.compile(files, classes);
    }

    /** Stands for {@code Cluster.of(script + ".java")}, with classes that tests/tools/Mutants.java can replace. */
    ClusterBuilder cluster(String script, String... args) {
        return Cluster.of(
                files.stream().filter(file -> file.endsWith(script + ".java")).findFirst().orElseThrow(),
                scripts.script(script, args));
    }

    /** Asserts that a request is served after this time from now, and the time to handle its messages. */
    static void assertTakes(Duration time, Cluster cluster, PendingRequest request) {
        cluster.advance(time);
        assertFalse(request.isDone(), "it is done before " + time);
        cluster.advance(HANDLING);
        assertTrue(request.isDone(), "it is not done after " + time);
        request.await();
    }

    /** Simulates a test, which must be valid. One seed is enough, because Acquittals searches each script. */
    void assertValid(String script, String options) {
        scripts.assertValid(script, List.of(options.split(" ")));
    }

    /**
     * Simulates the official test of a level, with fewer messages between servers for each operation than this. That is
     * the mean of many operations, so one run is enough.
     */
    void assertFewMessages(String level, String mostMessages, String... args) throws IOException {
        Command official = Command.of(Catalogue.named(level).orElseThrow(), "--max-msgs-per-op", mostMessages);
        Scripts.Run run = (args.length == 0 ? official : official.withArgs(List.of(args))).run(scripts, 2);
        assertEquals(Status.VALID, run.ending(), () -> run.complaints().toString());
    }

    /** The bytes between servers for each operation of a valid run. */
    double bytesPerOperation(String script, String options) {
        LongAdder bytes = new LongAdder();
        Scripts.Run run =
                scripts.run(
                        script,
                        Scripts.parse(List.of(options.split(" ")), 1),
                        (_, event) -> {
                            if (event instanceof Event.Send send && Message.isBetweenServers(send.src(), send.dest())) {
                                bytes.add(send.body().length());
                            }
                        });
        assertEquals(Status.VALID, run.ending(), () -> run.complaints().toString());
        return bytes.doubleValue() / run.outcome().history().invocations().count();
    }

    /** In a run ten times as long, only numbers get longer. */
    void assertCostDoesNotGrow(String script, String options) {
        double growth =
                bytesPerOperation(script, options + " --time-limit 100")
                        / bytesPerOperation(script, options + " --time-limit 10");
        assertTrue(growth <= 1.25, () -> "bytes per operation grow by a factor of " + growth);
    }

    /** Plays steps in the words of a scenario, one a line or between semicolons. */
    History play(String script, String options, String steps) {
        return play(script, options, steps, Journal.NOBODY);
    }

    History play(String script, String options, String steps, Journal journal) {
        String text = "test " + options + "\n----\n" + steps.replace(";", "\n") + "\n";
        return scripts.run(script, Scripts.parse(Scripts.scenario(text)), journal).outcome().history();
    }

    /** The types of the messages between servers in a scenario. */
    List<String> serverMessages(String script, String options, String steps) {
        List<String> types = new ArrayList<>();
        play(
                script,
                options,
                steps,
                (_, event) -> {
                    if (event instanceof Event.Send send && Message.isBetweenServers(send.src(), send.dest())) {
                        types.add(send.header().type());
                    }
                });
        return types;
    }
}
