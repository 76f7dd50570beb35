package bench.check;

import module java.base;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;

/**
 * Compares answers with those that a scenario expects. The value of such an operation is a {@link RequestExpectation}.
 */
public record ExpectedReplyChecker() implements Checker {

    @Override
    public Verdict check(History history) {
        List<Op> requests = requests(history).filter(op -> !question(op).expected().isEmpty()).toList();
        if (requests.isEmpty()) {
            return Verdict.unknown(
                    Map.of(),
                    "The scenario does not say which answer to expect, as in: "
                            + "n0 {\"type\":\"read\"} -> {\"type\":\"read_ok\",\"value\":[]}");
        }
        List<Op> wrong = requests.stream().filter(op -> !isExpected(history, op, question(op).isInAnyOrder())).toList();
        return Verdict.of(
                Map.of(),
                wrong.isEmpty()
                        ? List.of()
                        : List.of(
                                new Violation(
                                        "unexpected-answer",
                                        List.of(),
                                        List.of(history.completionOf(wrong.getFirst())),
                                        clients -> lines(history, wrong.getFirst(), clients),
                                        Violation.Others.after(
                                                wrong.stream().map(op -> question(op).body()).toList(), "request"))));
    }

    private static Stream<Op> requests(History history) {
        return history.invocations().filter(op -> op.f().equals(RequestExpectation.REQUEST));
    }

    private static RequestExpectation question(Op request) {
        return RequestExpectation.of(request.value());
    }

    private static List<String> lines(History history, Op request, Violation.Clients clients) {
        RequestExpectation question = question(request);
        Op end = history.completionOf(request);
        Object answer = end.error() instanceof OpError.Reply ? clients.errorReply(end) : answer(history, request);
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                "%s asked %s, and got %s."
                                        .formatted(
                                                clients.at(request),
                                                Json.write(question.body()),
                                                answer == null ? "no answer" : Json.write(answer))));
        if (!question.expectsTheSame()) {
            lines.add(
                    "The scenario expects %s."
                            .formatted(
                                    question.expected().stream().map(Json::write).collect(Collectors.joining(" or "))));
        } else {
            lines.add(
                    "The scenario expects the same answer everywhere"
                            + likeWhich(history, question)
                                    .map(other ->
                                            ", and %s got %s."
                                                    .formatted(clients.at(other), Json.write(answer(history, other))))
                                    .orElse(", and no error."));
        }
        if (isExpected(history, request, true)) {
            lines.add("Only the order differs. If it does not matter, end the scenario line with: in any order");
        }
        return lines;
    }

    private static boolean isExpected(History history, Op request, boolean isInAnyOrder) {
        RequestExpectation question = question(request);
        Object answer = answer(history, request);
        return question.expectsTheSame()
                ? likeWhich(history, question)
                        .map(first -> answer(history, first))
                        .filter(first -> matches(first, answer, isInAnyOrder) && matches(answer, first, isInAnyOrder))
                        .isPresent()
                : question.expected().stream().anyMatch(each -> matches(each, answer, isInAnyOrder));
    }

    /** Of the steps that must all get the same answer to this request, the first whose answer is no error. */
    private static Optional<Op> likeWhich(History history, RequestExpectation question) {
        return requests(history)
                .filter(op ->
                        question(op).expectsTheSame()
                                && question(op).body().equals(question.body())
                                && answer(history, op) instanceof Map<?, ?> answer
                                && !"error".equals(answer.get("type")))
                .findFirst();
    }

    /** The body of the answer, as far as the history has it; null if there was none. */
    private static Object answer(History history, Op request) {
        Op end = history.completionOf(request);
        if (end.error() instanceof OpError.Reply(int code, String text)) {
            Map<String, Object> body = new LinkedHashMap<>(Map.of("type", "error"));
            body.put("code", code);
            body.put("text", text);
            return body;
        }
        return end.isOk() ? end.value() : null;
    }

    /** Whether a value has all that is expected. An object may have more fields. */
    private static boolean matches(Object expected, Object actual, boolean inAnyOrder) {
        return switch (expected) {
            case Map<?, ?> fields ->
                    actual instanceof Map<?, ?> map
                            && fields.entrySet().stream()
                                    .allMatch(field ->
                                            map.containsKey(field.getKey())
                                                    && matches(field.getValue(), map.get(field.getKey()), inAnyOrder));
            case List<?> items ->
                    actual instanceof List<?> list
                            && items.size() == list.size()
                            && (inAnyOrder
                                    ? matchesSome(items, list)
                                    : IntStream.range(0, items.size())
                                            .allMatch(i -> matches(items.get(i), list.get(i), false)));
            case Number number ->
                    actual instanceof Number other
                            && new BigDecimal(number.toString()).compareTo(new BigDecimal(other.toString())) == 0;
            case null, default -> Objects.equals(expected, actual);
        };
    }

    private static boolean matchesSome(List<?> items, List<?> list) {
        List<Object> left = new ArrayList<>(list);
        for (Object item : items) {
            OptionalInt same =
                    IntStream.range(0, left.size()).filter(i -> matches(item, left.get(i), true)).findFirst();
            if (same.isEmpty()) {
                return false;
            }
            left.remove(same.getAsInt());
        }
        return true;
    }
}
