package bench.report.explain.register;

import module java.base;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.linear.Linearizable;
import bench.check.linear.RegisterCall;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.EdnMap;
import bench.history.format.Json;
import bench.report.explain.Explanation;
import bench.report.explain.Hint;
import bench.report.explain.Run;
import bench.report.explain.trace.Delivery;
import bench.report.explain.trace.VersionTrace.Version;

/**
 * Finds a change of a register that failed and happened all the same. An error such as 11 promises that a request has
 * no effect. If the operations fit as soon as the outcome counts as unknown, the promise was wrong.
 */
public final class FailedWriteExplainer {

    /** Errors that say what a register holds, and not what a node could do. */
    private static final Set<Integer> ABOUT_VALUES = Set.of(20, 21, 22);

    /** The search must not take longer than the test's own. */
    private static final int MAX_TRIED = 20;
    private static final long BUDGET = 200_000;

    private final Run run;
    private final Object key;
    /** The events on this key, up to the end of the operation that no order explains. */
    private final List<Op> events;

    public FailedWriteExplainer(Violation violation, Run run) {
        this.run = run;
        this.key = violation.values().getFirst();
        List<Op> all = run.history.clientOps()
                .filter(op -> RegisterCall.of(run.history.invocationOf(op)).key().equals(key)).toList();
        Verdict verdict = new Linearizable().check(numbered(all));
        Optional<Op> unexplained = EdnMap.of(verdict.fields().child("results").map().get(key)).get("op", Op.class);
        this.events = all.subList(0, unexplained.map(op -> op.index() + 1).orElse(0));
    }

    private static History numbered(List<Op> ops) {
        List<Op> numbered = new ArrayList<>();
        ops.forEach(op -> numbered.add(new Op(numbered.size(), op.time(), op.type(), op.process(), op.f(), op.value(),
                op.error(), op.flags())));
        return new History(numbered);
    }

    /** Whether an order explains the events if these failures count as unknown, as if the requests had never ended. */
    private boolean fit(Collection<Op> unknown) {
        List<Op> trial = events.stream().filter(op -> {
            Op end = run.history.completionOf(op);
            return !end.isFail() || op.isInvoke() && unknown.contains(end);
        }).toList();
        return new Linearizable(BUDGET).check(numbered(trial)).valid() == Status.VALID;
    }

    /** The story of the broken promise; empty if there is none, or if nobody can tell. */
    public Optional<Explanation> tell(Explanation usual) {
        List<Op> failed = events.reversed().stream().filter(op -> op.isInvoke() && !op.f().equals("read"))
                .map(run.history::completionOf).filter(op -> op.isFail()
                        && op.error() instanceof OpError.Reply(int code, _) && !ABOUT_VALUES.contains(code)).toList();
        return failed.isEmpty() || !fit(failed) ? Optional.empty()
                : failed.stream().limit(MAX_TRIED).filter(op -> fit(List.of(op))).findFirst()
                        .map(op -> tell(usual, op));
    }

    private Explanation tell(Explanation usual, Op failed) {
        Op stuck = events.getLast();
        Object value = RegisterCall.of(failed).left();
        OpError.Reply error = (OpError.Reply) failed.error();
        String node = run.nodeOf(failed);
        String request = "the %s of %s".formatted(failed.f(), Json.write(value));
        Optional<Delivery> passedOn = passedOn(failed, Version.of(key, value), run);
        List<String> text = List.of(
                "Key %s is not linearizable: a %s that had failed took effect.".formatted(Json.write(key), failed.f()),
                passedOn.map(carrier -> "%s passed %s on to %s, which got it at %s (%s).".formatted(node, request,
                                carrier.dest(), Times.seconds(carrier.received()), carrier.type()))
                        .orElseGet(() -> "%s asked %s for %s at %s.".formatted(run.clients().of(failed), node, request,
                                Times.seconds(run.history.invocationOf(failed).time()))),
                "Nothing else explains what %s %s at %s.".formatted(run.clients().of(stuck),
                        stuck.f().equals("read") ? "read" : "found", Times.seconds(stuck.time())),
                "But at %s %s answered with error %s (%s), which promises that nothing has changed.".formatted(
                        Times.seconds(failed.time()), node, error.code(), Phrases.plain(error.text())));
        return usual.withText(text).withHint(Hint.named("wrong-promise")).withOperations(List.of(failed, stuck))
                .withMessages(passedOn.map(Delivery::id).stream().toList());
    }

    /** The message by which a node told another one of a request that it then refused. */
    public static Optional<Delivery> passedOn(Op failed, Version version, Run run) {
        String node = run.nodeOf(failed);
        long begin = run.history.invocationOf(failed).time();
        return run.nodes().stream().flatMap(dest -> run.copies.to(dest, version).stream())
                .filter(carrier -> carrier.src().equals(node) && carrier.arrived()
                        && carrier.sentNanos() >= begin && carrier.sentNanos() <= failed.time())
                .findFirst();
    }
}
