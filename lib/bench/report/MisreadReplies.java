package bench.report;

import module java.base;
import bench.history.Event;
import bench.history.Op;
import bench.report.explain.Run;
import bench.report.graph.LinkedMessage;

/**
 * Decides whether the replies of one type, which a script has read as another record, told it something that a failure
 * needed. An acknowledgement means the same, however it is read.
 *
 * @param name that of the record that was sent
 */
record MisreadReplies(Run run, String name) {

    /** @param carriers the messages that should have prevented the failure; none if that is not known */
    boolean wereNeeded(List<Long> carriers) {
        if (carriers.isEmpty()) { // a name is too little evidence if a fault can be the cause
            return haveAlternative() || mayRefuse() && run.history.ops().stream().allMatch(Op::isClient);
        }
        return carriers.stream().map(run.graph::get).anyMatch(this::include)
                || (mayRefuse() || haveAlternative())
                        && carriers.stream().flatMap(id -> run.graph.replyTo(id).stream()).anyMatch(this::include);
    }

    private boolean mayRefuse() {
        return !name.endsWith("Ok");
    }

    /** Whether the same type of request has also got another answer, so that the type of a reply says something. */
    private boolean haveAlternative() {
        Set<String> answeredSo = new HashSet<>();
        Set<String> answeredOtherwise = new HashSet<>();
        List<String> nodes = run.nodes();
        run.replay((_, event) -> {
            if (event instanceof Event.Send send && nodes.contains(send.src()) && nodes.contains(send.dest())) {
                run.graph
                        .replyTo(send.id())
                        .filter(reply -> !reply.type().equals("error"))
                        .ifPresent(reply ->
                                (include(reply) ? answeredSo : answeredOtherwise).add(run.graph.get(send.id()).type()));
            }
        });
        return !Collections.disjoint(answeredSo, answeredOtherwise);
    }

    private boolean include(LinkedMessage message) {
        return message.request().isPresent() && message.type().replace("_", "").equalsIgnoreCase(name);
    }
}
