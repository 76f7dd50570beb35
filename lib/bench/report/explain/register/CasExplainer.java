package bench.report.explain.register;

import module java.base;
import bench.base.text.Times;
import bench.check.Violation;
import bench.check.linear.RegisterCall;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;
import bench.report.explain.Explanation;
import bench.report.explain.Hint;
import bench.report.explain.Run;

/** Explains a cas that succeeded although the register cannot have held the value that it expected. */
public final class CasExplainer {

    /** With these errors a node says that the key is missing or holds another value. */
    private static final Set<Integer> FAILED_COMPARISONS = Set.of(20, 22);

    private CasExplainer() {
    }

    /** Tells an outdated value from one that no client wrote. Empty if the violation does not end with a cas. */
    public static Optional<Explanation> explain(Explanation usual, Violation violation, Run run) {
        Op cas = violation.operations().getLast();
        if (!cas.f().equals("cas") || !cas.isOk()) {
            return Optional.empty();
        }
        RegisterCall call = RegisterCall.of(cas);
        boolean wasWritten = run.history.invocations()
                .filter(op -> op.index() < cas.index() && !op.f().equals("read"))
                .filter(op -> op.index() != run.history.invocationOf(cas).index() && !failedToCompare(op, run))
                .map(RegisterCall::of)
                .anyMatch(other -> other.key().equals(call.key()) && Objects.equals(other.left(), call.found()));
        String line = "The cas at %s found %s, but no client had written that value to key %s.".formatted(
                Times.seconds(cas.time()), Json.write(call.found()), Json.write(call.key()));
        return Optional.of(wasWritten ? usual.withHint(Hint.named("cas"))
                : usual.withText(List.of(usual.title(), line)).withHint(Hint.named("cas-of-unwritten")));
    }

    private static boolean failedToCompare(Op invocation, Run run) {
        return run.history.completionOf(invocation).error() instanceof OpError.Reply(int code, _)
                && FAILED_COMPARISONS.contains(code);
    }
}
