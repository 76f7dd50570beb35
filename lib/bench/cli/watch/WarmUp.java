package bench.cli.watch;

import module java.base;
import bench.base.ActivityListener;
import bench.base.Context;
import bench.base.io.TemporaryFolder;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.engine.EngineKind;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;

/**
 * Tests this project's own solution while a worker waits for a save, so that the JVM has compiled the bench by then. A
 * starter cannot do that, because it fails at its first request. It prints nothing, and leaves no files.
 */
public final class WarmUp {

    /** A fourth test of the same workload is hardly faster than the third. */
    private static final int ROUNDS = 3;

    private final Context context;
    private final Map<String, List<FutureTask<Boolean>>> byWorkload = new HashMap<>();
    private Optional<Challenge> level = Optional.empty();

    public WarmUp(Context process) {
        this.context =
                process.printingAllTo(process.out().redirectedTo(OutputStream.nullOutputStream()))
                        .with(ActivityListener.NONE);
    }

    /** The next saves will probably get this test again. */
    public void expect(TestSpec test) {
        level =
                test.level()
                        .flatMap(Catalogue::named)
                        .or(() ->
                                Catalogue.levels().stream()
                                        .filter(each -> each.workload().equals(test.options().workload()))
                                        .findFirst());
    }

    /**
     * A test that the caller runs, and may cancel; it then does not count. Empty after enough of them, and after one
     * that has not passed, as when somebody is editing the solution.
     */
    public Optional<FutureTask<Boolean>> nextRound() {
        if (!(level.orElse(null) instanceof Challenge challenge)) {
            return Optional.empty();
        }
        List<FutureTask<Boolean>> rounds = byWorkload.computeIfAbsent(challenge.workload(), _ -> new ArrayList<>());
        rounds.removeIf(round -> !round.isDone() || round.isCancelled());
        int done = rounds.size();
        if (done == ROUNDS || rounds.stream().anyMatch(it -> it.state() == Future.State.FAILED || !it.resultNow())) {
            return Optional.empty();
        }
        rounds.add(new FutureTask<>(() -> passes(challenge, done)));
        return Optional.of(rounds.getLast());
    }

    /** With its empty cache, it also warms up the compiler of scripts. */
    private boolean passes(Challenge challenge, long seed) throws IOException, InterruptedException {
        String script = context.home().resolve(challenge.script()).toAbsolutePath().toString();
        try (TemporaryFolder scratch = TemporaryFolder.create("gossip-glomers")) {
            Context own = context.in(scratch.path()).withCache(scratch.path().resolve("cache"));
            TestService service = new TestService(own);
            TestSpec spec = challenge.benchSpec(own, script, seed).with(Policy.STATELESS).withEngine(EngineKind.SIM);
            return service.carryOut(service.prepare(spec), TestListener.NONE).filter(TestResult::isValid).isPresent();
        }
    }
}
