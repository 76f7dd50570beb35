package bench.run;

import module java.base;
import bench.base.text.Printable;
import bench.check.FileOperation;
import bench.check.SessionStep;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.History;
import bench.history.format.Json;

/**
 * Compares the lines of a scenario with the calls that its sessions have made. These follow the replies, so with
 * another node they may take another course, and never reach the situation that the scenario was kept for.
 */
final class ReplayDeviations {

    private ReplayDeviations() {}

    /** Returns a note with the first line that was skipped or has sent another request; empty if there is none. */
    static Optional<Finding> find(Plan plan, History history) {
        Map<Long, FileOperation> sentByNumber = new HashMap<>();
        history.invocations()
                .filter(op -> SessionStep.in(op.value()).isPresent())
                .map(op -> FileOperation.of(op.value()))
                .forEach(sent -> sentByNumber.put(sent.step().number(), sent));

        for (Plan.Call call : plan.calls()) {
            if (SessionStep.in(call.invocation().value()).isEmpty()) {
                continue;
            }
            FileOperation shown = FileOperation.of(call.invocation().value());
            FileOperation sent = sentByNumber.get(shown.step().number());
            if (!shown.equals(sent)) {
                Finding note = Finding.of(Code.REPLAY_DEVIATES).with("session", String.valueOf(shown.step().session()));
                return Optional.of(note.with("what", describe(shown, sent)));
            }
        }
        return Optional.empty();
    }

    /** @param sent null if the line was skipped */
    private static String describe(FileOperation shown, FileOperation sent) {
        if (sent == null) {
            return "skipped " + describe(shown);
        }
        return "sent " + describe(sent) + " in place of " + describe(shown);
    }

    private static String describe(FileOperation call) {
        return Printable.brief(Json.write(call.request())) + " to " + call.step().node();
    }
}
