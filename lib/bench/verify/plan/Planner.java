package bench.verify.plan;

import static bench.verify.plan.Step.Kind.EARLY_QUIET_RUN;
import static bench.verify.plan.Step.Kind.EARLY_RUNS;
import static bench.verify.plan.Step.Kind.OFFICIAL_RUN;
import static bench.verify.plan.Step.Kind.QUIET_RUN;
import static bench.verify.plan.Step.Kind.RACE_CHECK;
import static bench.verify.plan.Step.Kind.REMEMBERED_RUNS;
import static bench.verify.plan.Step.Kind.SEARCH;
import static bench.verify.plan.Step.Kind.SUMMARY;

import module java.base;
import bench.base.UsageException;
import bench.engine.Engine;
import bench.engine.Engine.Request;
import bench.engine.EngineKind;
import bench.engine.Engines;
import bench.engine.jepsen.RealMaelstrom;
import bench.engine.sim.NodeRuntime;
import bench.finding.Code;
import bench.finding.Finding;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.verify.FailureMemory;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestSpec;
import bench.verify.TestSpec.Policy;

/** Chooses the steps of a test that passes, their engines, and whose verdict counts. */
public final class Planner {

    private final Engines engines;
    private final TestSpec spec;
    private final Request request;
    private final List<Finding> omissions = new ArrayList<>();

    private Planner(Engines engines, TestSpec spec, Request request) {
        this.engines = engines;
        this.spec = spec;
        this.request = request;
    }

    public static TestPlan plan(Engines engines, TestSpec spec, TestListener listener) throws IOException {
        Request request =
                Request.of(spec.bin(), engines.builder(), spec.args(), spec.options())
                        .with(spec.flags())
                        .withDifference(spec.difference());
        boolean asksForProcesses = !request.usesHelper() && spec.engine().equals(Optional.of(EngineKind.LIVE));
        if (spec.policy() == Policy.DEBUG && (asksForProcesses || !engines.sim().isDebuggable(request))) {
            UsageException.require(
                    !spec.options().has(TestOption.POWER_LOSS),
                    "--power-loss needs the simulator, but --debug runs this program in real time");
            return new TestPlan(
                    spec,
                    request.forDebugger(),
                    List.of(new Step(OFFICIAL_RUN, engines.debugged(), true)),
                    asksForProcesses ? List.of() : engines.sim().whyNotDebuggable(request).stream().toList(),
                    Optional.empty(),
                    Optional.empty());
        }
        boolean beginsOnSim =
                spec.engine()
                        .map(EngineKind.SIM::equals)
                        .orElse(spec.policy().searches() || engines.maelstrom().isEmpty());
        if (beginsOnSim) {
            engines.sim().fallbackOfScript(request).map(TestEvent.Noticed::new).ifPresent(listener::on);
        }
        boolean hasDefault =
                spec.engine().isEmpty() && (needsSimulator(spec) || spec.options().has(TestOption.POWER_LOSS));
        return new Planner(engines, hasDefault ? spec.withEngine(EngineKind.SIM) : spec, request).plan();
    }

    private TestPlan plan() throws IOException {
        Engine engine = chooseEngine();
        UsageException.require(
                !needsSimulator(spec) || engine.isRepeatable(), "Scenarios, stress and shrinking need sim");
        UsageException.refuse(engine.refusal(request));
        Step official = new Step(OFFICIAL_RUN, engine, true);
        boolean searches = searches(official);
        // Upstream Maelstrom has the only say in a plain test, and where it was asked for by name.
        boolean decides = !searches || !official.isUpstream() || spec.isGraded() && spec.engine().isEmpty();
        Optional<FailureMemory> memory =
                !searches || spec.policy() == Policy.STATELESS
                        ? Optional.empty()
                        : Optional.of(FailureMemory.recall(engines.context(), spec, request));
        Optional<FailureMemory.Entry> replayed =
                memory.filter(_ -> decides && spec.policy() != Policy.REPEAT).flatMap(this::likeOfficialRun);

        List<Step> steps = new ArrayList<>(searches ? searchSteps(decides, replayed.isPresent()) : List.of(official));
        boolean hasRequirements = !spec.options().required().isEmpty();
        if ((searches || hasRequirements) && !isOneGivenRun() && spec.options().rate() > 0) {
            addQuietRun(
                    steps,
                    new Step(
                            QUIET_RUN,
                            official.isUpstream() ? engines.quickest(request) : engine,
                            decides && hasRequirements));
        }
        if (searches && official.isUpstream()) {
            steps.add(official);
        }
        TestPlan plan = new TestPlan(spec, request, List.copyOf(steps), List.copyOf(omissions), memory, replayed);
        return replayed.flatMap(FailureMemory.Entry::run)
                .map(run -> plan.with(request.withSeed(run.seed())))
                .orElse(plan);
    }

    private Optional<FailureMemory.Entry> likeOfficialRun(FailureMemory memory) {
        return memory.recalled().stream().filter(entry -> entry.isOfAnySeed(spec.options())).findFirst();
    }

    /** The steps on the simulator. If they only warn, the official run is left to upstream Maelstrom. */
    private List<Step> searchSteps(boolean decide, boolean isOfficialRemembered) {
        List<Step.Kind> kinds = new ArrayList<>();
        if (isOfficialRemembered) {
            kinds.add(OFFICIAL_RUN);
        }
        if (spec.policy() != Policy.STATELESS && spec.policy() != Policy.REPEAT) {
            kinds.add(REMEMBERED_RUNS);
        }
        if (decide && !isOfficialRemembered) {
            kinds.addAll(List.of(EARLY_RUNS, OFFICIAL_RUN));
        }
        kinds.add(SEARCH);
        if (engines.sim().runtime(request) instanceof NodeRuntime.PatchedGo) {
            kinds.add(RACE_CHECK);
        }
        if (spec.policy() == Policy.REPEAT) {
            kinds.add(REMEMBERED_RUNS);
        }
        kinds.add(SUMMARY);
        return kinds.stream().map(kind -> new Step(kind, engines.sim(), decide)).toList();
    }

    /** A level also begins with it, because its failures are the easiest to understand. */
    private void addQuietRun(List<Step> steps, Step quiet) {
        if (!spec.options().without().isEmpty()) { // the model sends every kind of request
            omissions.add(Finding.of(Code.NO_QUIET_RUN));
            return;
        }
        if (spec.level().isPresent()) {
            steps.addFirst(quiet.then(EARLY_QUIET_RUN));
        }
        steps.add(quiet);
    }

    private static boolean needsSimulator(TestSpec spec) {
        return spec.options().hasPlan() || spec.options().stress() || spec.asksForShrink();
    }

    private boolean isOneGivenRun() {
        TestOptions test = spec.options();
        return test.hasPlan() || test.stress() || test.isQuietRun() || spec.policy() == Policy.DEBUG;
    }

    /** By default upstream Maelstrom where it is installed, or else the quickest engine. */
    private Engine chooseEngine() {
        if (spec.engine().isPresent()) {
            return engines.get(spec.engine().get());
        }
        boolean suitsUpstream =
                !spec.options().isQuietRun()
                        && spec.options().without().isEmpty()
                        && spec.options().optionOfOwnClients().isEmpty();
        if (engines.maelstrom().isPresent() && suitsUpstream && !spec.avoidsUpstream()) {
            Optional<String> missing = RealMaelstrom.needs(engines.context());
            if (missing.isEmpty()) {
                return engines.jepsen();
            }
            omissions.add(Finding.of(Code.BENCH_ALONE).with("reason", missing.get()));
        }
        return engines.quickest(request);
    }

    private boolean searches(Step official) {
        if (!spec.policy().searches() || needsSimulator(spec) || isOneGivenRun()) {
            return false;
        } else if (!official.isUpstream()) {
            return official.engine().isRepeatable() && engines.sim().unsimulatedDifference(request).isEmpty();
        }
        Optional<String> whyNot = engines.sim().whyNotSimulated(request);
        whyNot.ifPresent(why -> omissions.add(Finding.of(Code.UPSTREAM_ALONE).with("reason", why)));
        return whyNot.isEmpty();
    }
}
