package bench.scenario;

import module java.base;
import bench.base.text.Printable;
import bench.check.RequestExpectation;
import bench.history.format.Json;
import bench.workload.generator.Invocation;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A request in a scenario that no workload has, with the answer to expect, if it matters:
 * {@code {"type":"read"} -> {"type":"read_ok","value":[1,2]} in any order}. {@code -> same} expects whatever the
 * others get.
 */
final class RequestStep {

    private static final JsonMapper JSON =
            JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

    private static final Pattern ARROW = Pattern.compile("\\s*[-=]+>\\s*");
    private static final Pattern SAME = Pattern.compile("(?i)\\s*(?:the )?same(?: answer)?(?: everywhere)?\\b\\s*");
    private static final Pattern OR = Pattern.compile("(?i)\\s*\\bor\\s+");
    private static final Pattern IN_ANY_ORDER = Pattern.compile("(?i)\\s*\\bin any order\\s*");
    private static final Pattern FINAL = Pattern.compile("\\s*:?final\\?\\s*");

    private final String text;
    private int at;

    private RequestStep(String text) {
        this.text = text;
    }

    /** Throws an {@link IllegalArgumentException} if this is not such a step. */
    static Invocation read(String text) {
        return new RequestStep(text).step();
    }

    static String write(Object value) {
        RequestExpectation question = RequestExpectation.of(value);
        List<?> expected = question.expected();
        return Json.write(question.body())
                + (expected.isEmpty()
                        ? ""
                        : expected.stream()
                                .map(each ->
                                        each.equals(RequestExpectation.SAME)
                                                ? RequestExpectation.SAME
                                                : Json.write(each))
                                .collect(
                                        Collectors.joining(
                                                " or ", " -> ", question.isInAnyOrder() ? " in any order" : "")));
    }

    private Invocation step() {
        Object request = body("request");
        List<Object> expected = new ArrayList<>();
        boolean hasArrow = follows(ARROW);
        if (hasArrow && follows(SAME)) {
            expected.add(RequestExpectation.SAME);
        } else if (hasArrow) {
            do {
                expected.add(body("answer"));
            } while (follows(OR));
        }
        boolean isInAnyOrder = follows(IN_ANY_ORDER);
        List<String> flags = follows(FINAL) ? List.of("final?") : List.of();
        if (at < text.length() && !text.substring(at).isBlank()) {
            throw new IllegalArgumentException(
                    "a request may be followed by \" -> \" and the expected reply, "
                            + "but not by "
                            + Printable.brief(text.substring(at).strip()));
        }
        return new Invocation(
                RequestExpectation.REQUEST, new RequestExpectation(request, expected, isInAnyOrder).value(), flags);
    }

    private boolean follows(Pattern word) {
        Matcher matcher = word.matcher(text).region(at, text.length());
        boolean follows = matcher.lookingAt();
        at = follows ? matcher.end() : at;
        return follows;
    }

    /** The next object, which must be the body of a message. */
    private Object body(String what) {
        String rest = text.substring(at);
        try (JsonParser parser = JSON.createParser(rest)) {
            JsonNode body = JSON.readTree(parser);
            if (!body.path("type").isString()) {
                throw new IllegalArgumentException(
                        body.has("body")
                                ? "write only the body of the message"
                                : "the " + what + " must be an object with a type, such as {\"type\":\"read\"}");
            }
            at += (int) parser.currentLocation().getCharOffset();
            return Json.read(body);
        } catch (JacksonException e) {
            throw new IllegalArgumentException(
                    "the "
                            + what
                            + " is not JSON from "
                            + Printable.brief(
                                    rest.substring(Math.clamp(e.getLocation().getCharOffset(), 0, rest.length())))
                            + " on",
                    e);
        }
    }
}
