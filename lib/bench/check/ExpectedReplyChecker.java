package bench.check;

import module java.base;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;

/**
 * Checks that the requests which a scenario spells out in JSON get the answers that the scenario expects, as in
 * {@code n0 {"type":"read"} -> {"type":"read_ok","value":[]}}. In the history, the invocation of such a request has a
 * {@link RequestExpectation} as its value.
 */
public record ExpectedReplyChecker() implements Checker {

    private static final String NOTHING_EXPECTED =
            "The scenario does not say which answer to expect, as in: "
                    + "n0 {\"type\":\"read\"} -> {\"type\":\"read_ok\",\"value\":[]}";

    @Override
    public Verdict check(History history) {
        List<Op> checkable = requests(history).stream().filter(op -> !expectationOf(op).expected().isEmpty()).toList();
        if (checkable.isEmpty()) {
            return Verdict.unknown(Map.of(), NOTHING_EXPECTED);
        }

        List<Op> failed = new ArrayList<>();
        for (Op request : checkable) {
            ReplyMatcher matcher = new ReplyMatcher(expectationOf(request).isInAnyOrder());
            if (!gotExpectedAnswer(history, request, matcher)) {
                failed.add(request);
            }
        }
        List<Violation> violations = failed.isEmpty() ? List.of() : List.of(violation(history, failed));
        return Verdict.of(Map.of(), violations);
    }

    private static List<Op> requests(History history) {
        return history.invocations().filter(op -> op.f().equals(RequestExpectation.REQUEST)).toList();
    }

    private static RequestExpectation expectationOf(Op request) {
        return RequestExpectation.of(request.value());
    }

    private static boolean gotExpectedAnswer(History history, Op request, ReplyMatcher matcher) {
        RequestExpectation expectation = expectationOf(request);
        Object answer = answerTo(history, request);
        if (!expectation.expectsSameAnswerEverywhere()) {
            return expectation.expected().stream().anyMatch(expected -> matcher.matches(expected, answer));
        }

        Optional<Op> reference = referenceRequest(history, expectation.body());
        if (reference.isEmpty()) {
            return false;
        }
        // A match allows extra fields, so equality needs a match in both directions.
        Object referenceAnswer = answerTo(history, reference.get());
        return matcher.matches(referenceAnswer, answer) && matcher.matches(answer, referenceAnswer);
    }

    /**
     * Among the requests with this body that must all get the same answer, returns the first whose answer is not an
     * error. The others are compared with it.
     */
    private static Optional<Op> referenceRequest(History history, Object body) {
        for (Op request : requests(history)) {
            RequestExpectation expectation = expectationOf(request);
            boolean isInGroup = expectation.expectsSameAnswerEverywhere() && expectation.body().equals(body);
            if (isInGroup && isSuccess(answerTo(history, request))) {
                return Optional.of(request);
            }
        }
        return Optional.empty();
    }

    private static boolean isSuccess(Object answer) {
        return answer instanceof Map<?, ?> body && !"error".equals(body.get("type"));
    }

    /** Returns the body of the answer, or null if there was none. Of an error, the history has only code and text. */
    private static Object answerTo(History history, Op request) {
        Op end = history.completionOf(request);
        if (end.error() instanceof OpError.Reply(int code, String text)) {
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("type", "error");
            body.put("code", code);
            body.put("text", text);
            return body;
        }
        return end.isOk() ? end.value() : null;
    }

    /** Returns a violation that explains the first of the failed requests, and counts the others. */
    private static Violation violation(History history, List<Op> failed) {
        Op first = failed.getFirst();
        List<Object> bodies = failed.stream().map(request -> expectationOf(request).body()).toList();
        Violation.Proof proof = clients -> explain(history, first, clients);
        Violation.Others others = Violation.Others.after(bodies, "request");
        return new Violation("unexpected-answer", List.of(), List.of(history.completionOf(first)), proof, others);
    }

    private static List<String> explain(History history, Op request, Violation.Clients clients) {
        RequestExpectation expectation = expectationOf(request);
        Op end = history.completionOf(request);
        Object answer = end.error() instanceof OpError.Reply ? clients.errorReply(end) : answerTo(history, request);
        String got = answer == null ? "no answer" : Json.write(answer);

        List<String> lines = new ArrayList<>();
        lines.add("%s asked %s, and got %s.".formatted(clients.at(request), Json.write(expectation.body()), got));
        lines.add(describeExpectation(history, expectation, clients));
        if (gotExpectedAnswer(history, request, ReplyMatcher.IN_ANY_ORDER)) {
            lines.add("Only the order differs. If it does not matter, end the scenario line with: in any order");
        }
        return lines;
    }

    private static String describeExpectation(
            History history, RequestExpectation expectation, Violation.Clients clients) {
        if (!expectation.expectsSameAnswerEverywhere()) {
            String alternatives = expectation.expected().stream().map(Json::write).collect(Collectors.joining(" or "));
            return "The scenario expects %s.".formatted(alternatives);
        }

        Optional<Op> reference = referenceRequest(history, expectation.body());
        if (reference.isEmpty()) {
            return "The scenario expects the same answer everywhere, and no error.";
        }
        return "The scenario expects the same answer everywhere, and %s got %s."
                .formatted(clients.at(reference.get()), Json.write(answerTo(history, reference.get())));
    }
}
