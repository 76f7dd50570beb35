import module java.base;
import bench.engine.CostModel;
import bench.engine.replay.RecordedStacks;
import bench.engine.replay.ReplayBudget;
import bench.engine.replay.ReplayPlan;
import bench.engine.replay.StackReplay;
import bench.engine.replay.Turn;
import bench.engine.sim.Player;
import bench.finding.Frame;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Message;
import bench.report.explain.trace.Trace;
import bench.run.TestOptions;
import bench.run.result.RunResult;

/**
 * What the correct script does in the run that is shown for one of its mutants.
 *
 * @param kinds by the number of each message, its type and whether a client has sent it
 */
record UnmutatedRun(RunResult result, List<Turn> turns, Map<Long, String> kinds) {

    static UnmutatedRun of(TestOptions test, Player player) {
        List<Consumer<Journal>> recorded = new ArrayList<>();
        RunResult result = player.play(test, (nanos, event) -> recorded.add(journal -> journal.record(nanos, event)));
        Consumer<Journal> events = journal -> recorded.forEach(event -> event.accept(journal));
        RecordedStacks stacks = new RecordedStacks();
        ReplayPlan.Subject wholeRun = ReplayPlan.Subject.of(ReplayPlan.Scope.WHOLE, List.of());
        ReplayPlan plan = new ReplayPlan(events, wholeRun, new ReplayBudget(ReplayBudget.LONG, CostModel.IN_JVM));
        StackReplay.replayAndCompare(plan, test, player, stacks, Optional.empty());
        return new UnmutatedRun(result, stacks.turns(), kinds(events));
    }

    private static Map<Long, String> kinds(Consumer<Journal> events) {
        Map<Long, String> kinds = new HashMap<>();
        events.accept((_, event) -> {
            if (event instanceof Event.Send send) {
                String sender = Message.isClient(send.src()) ? " of a client" : "";
                kinds.put(send.id(), send.body().type() + sender);
            }
        });
        return kinds;
    }

    Stream<Frame> lines() {
        return turns.stream().flatMap(turn -> turn.lines().stream());
    }

    /**
     * The lines of the turns that these steps of a mutant's run stand for. The two runs number their messages
     * differently, so a turn counts if a step has its kind of message. A timer counts if a step is a timer, or has a
     * kind of message that the timer sends. The start belongs to the step of init, as in a trace.
     */
    Stream<Frame> linesOfStepsLike(List<Trace.Step> steps, RunResult ofMutant) {
        Map<Long, String> theirs = kinds(ofMutant.store().orElseThrow().recording()::replay);
        Set<String> shown =
                steps.stream()
                        .flatMap(step -> step.place().messages().stream())
                        .map(theirs::get)
                        .collect(Collectors.toSet());
        boolean showsTimer = steps.stream().anyMatch(step -> !step.place().node().isEmpty());
        return turns.stream()
                .filter(turn ->
                        switch (turn.cause()) {
                            case Cause.Plain.START -> shown.contains("init of a client");
                            case Cause.Arrival(long message) -> shown.contains(kinds.get(message));
                            default -> showsTimer || turn.sent().stream().map(kinds::get).anyMatch(shown::contains);
                        })
                .flatMap(turn -> turn.lines().stream());
    }
}
