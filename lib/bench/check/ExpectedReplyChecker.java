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
 *
 * <p>The requests marked {@code same} are compared within <i>groups</i>. A group has equal requests that follow each
 * other in the scenario. Any other request ends the group, because it may change the correct answer.
 *
 * @param scenarioOrder returns all invocations of a history in the order of the scenario's lines. The history's own
 *     order would make the groups depend on the nodes' speed, because a request waits while its client is busy
 */
public record ExpectedReplyChecker(Function<History, List<Op>> scenarioOrder) implements Checker {

    private static final String NOTHING_EXPECTED =
            "The scenario does not say which answer to expect, as in: "
                    + "n0 {\"type\":\"read\"} -> {\"type\":\"read_ok\",\"value\":[]}";

    /**
     * A request whose answer is checked.
     *
     * @param reference for a request marked {@code same}, the first request of its group whose answer is not an error
     */
    private record Check(Op request, Optional<Op> reference) {}

    @Override
    public Verdict check(History history) {
        List<Op> checkable = requests(history).stream().filter(op -> !expectationOf(op).expected().isEmpty()).toList();
        if (checkable.isEmpty()) {
            return Verdict.unknown(Map.of(), NOTHING_EXPECTED);
        }

        Map<Integer, Op> references = references(history);
        List<Check> failed = new ArrayList<>();
        for (Op request : checkable) {
            Check check = new Check(request, Optional.ofNullable(references.get(request.index())));
            ReplyMatcher matcher = new ReplyMatcher(expectationOf(request).isInAnyOrder());
            if (!gotExpectedAnswer(history, check, matcher)) {
                failed.add(check);
            }
        }
        List<Violation> violations = failed.isEmpty() ? List.of() : List.of(violation(history, failed));
        return Verdict.of(Map.of(), violations);
    }

    /** Returns the requests marked {@code same} that are alone in their groups. Only an error can fail them. */
    public List<Op> requestsWithNothingToCompare(History history) {
        return groups(history).stream().filter(group -> group.size() == 1).map(List::getFirst).toList();
    }

    /** Returns the groups. An equal request without {@code same} neither joins a group nor ends it. */
    private List<List<Op>> groups(History history) {
        List<List<Op>> groups = new ArrayList<>();
        List<Op> group = new ArrayList<>();
        for (Op request : scenarioOrder.apply(history)) {
            if (!group.isEmpty() && !isEqualRequest(request, group.getFirst())) {
                groups.add(group);
                group = new ArrayList<>();
            }
            if (isSpelledOut(request) && expectationOf(request).expectsSameAnswerEverywhere()) {
                group.add(request);
            }
        }
        if (!group.isEmpty()) {
            groups.add(group);
        }
        return groups;
    }

    private static boolean isEqualRequest(Op request, Op member) {
        return isSpelledOut(request) && expectationOf(request).body().equals(expectationOf(member).body());
    }

    /** Returns the {@linkplain Check#reference reference} of each request that has one, by the request's index. */
    private Map<Integer, Op> references(History history) {
        Map<Integer, Op> references = new HashMap<>();
        for (List<Op> group : groups(history)) {
            Optional<Op> reference = group.stream().filter(member -> isSuccess(answerTo(history, member))).findFirst();
            if (reference.isPresent()) {
                group.forEach(member -> references.put(member.index(), reference.get()));
            }
        }
        return references;
    }

    private static List<Op> requests(History history) {
        return history.invocations().filter(ExpectedReplyChecker::isSpelledOut).toList();
    }

    /** Whether a request is given in JSON, and is not an operation of the workload. */
    private static boolean isSpelledOut(Op request) {
        return request.f().equals(RequestExpectation.REQUEST);
    }

    private static RequestExpectation expectationOf(Op request) {
        return RequestExpectation.of(request.value());
    }

    private static boolean gotExpectedAnswer(History history, Check check, ReplyMatcher matcher) {
        RequestExpectation expectation = expectationOf(check.request);
        Object answer = answerTo(history, check.request);
        if (!expectation.expectsSameAnswerEverywhere()) {
            return expectation.expected().stream().anyMatch(expected -> matcher.matches(expected, answer));
        }

        if (check.reference.isEmpty()) {
            return false;
        }
        // A match allows extra fields, so equality needs a match in both directions.
        Object referenceAnswer = answerTo(history, check.reference.get());
        return matcher.matches(referenceAnswer, answer) && matcher.matches(answer, referenceAnswer);
    }

    private static boolean isSuccess(Object answer) {
        return answer instanceof Map<?, ?> body && !"error".equals(body.get("type"));
    }

    /** Returns the body of the answer, or null if there was none. Of an error, the history has only code and text. */
    private static Object answerTo(History history, Op request) {
        Op end = history.completionOf(request);
        if (end.error() instanceof OpError.Reply error) {
            return error.body();
        }
        return end.isOk() ? end.value() : null;
    }

    /** Returns a violation that explains the first of the failed requests, and counts the others. */
    private static Violation violation(History history, List<Check> failed) {
        Check first = failed.getFirst();
        List<Object> bodies = failed.stream().map(check -> expectationOf(check.request).body()).toList();
        Violation.Proof proof = clients -> explain(history, first, clients);
        Violation.Others others = Violation.Others.after(bodies, "request");
        Op end = history.completionOf(first.request);
        return new Violation("unexpected-answer", List.of(), List.of(end), proof, others);
    }

    private static List<String> explain(History history, Check check, Violation.Clients clients) {
        Op request = check.request;
        RequestExpectation expectation = expectationOf(request);
        Op end = history.completionOf(request);
        Object answer = end.error() instanceof OpError.Reply ? clients.errorReply(end) : answerTo(history, request);
        String got = answer == null ? "no answer" : Json.write(answer);

        List<String> lines = new ArrayList<>();
        lines.add("%s asked %s, and got %s.".formatted(clients.at(request), Json.write(expectation.body()), got));
        lines.add(describeExpectation(history, check, clients));
        if (gotExpectedAnswer(history, check, ReplyMatcher.IN_ANY_ORDER)) {
            lines.add("Only the order differs. If it does not matter, end the scenario line with: in any order");
        }
        return lines;
    }

    private static String describeExpectation(History history, Check check, Violation.Clients clients) {
        RequestExpectation expectation = expectationOf(check.request);
        if (!expectation.expectsSameAnswerEverywhere()) {
            String alternatives = expectation.expected().stream().map(Json::write).collect(Collectors.joining(" or "));
            return "The scenario expects %s.".formatted(alternatives);
        }

        if (check.reference.isEmpty()) {
            return "The scenario expects the same answer everywhere, and no error.";
        }
        Op reference = check.reference.get();
        return "The scenario expects the same answer everywhere, and %s got %s."
                .formatted(clients.at(reference), Json.write(answerTo(history, reference)));
    }
}
