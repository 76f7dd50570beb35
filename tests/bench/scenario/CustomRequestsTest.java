import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.io.LenientText;
import bench.check.ExpectedReplyChecker;
import bench.check.RequestExpectation;
import bench.check.Verdict;
import bench.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests that no workload has, in the steps of a scenario, and the answers to expect. */
@Tag("quick")
class CustomRequestsTest {

    /** A checker for histories that have their requests in the order of the scenario. */
    private static final ExpectedReplyChecker CHECKER =
            new ExpectedReplyChecker(history -> history.invocations().toList());

    private static String scenario(String step) {
        return "test -w lock --nodes n0\n----\n1.000 s  n0 " + step + "\n----\n\n";
    }

    private static Object value(String step) {
        return Scripts.scenario(scenario(step)).plan().calls().getFirst().invocation().value();
    }

    /** However somebody types it, it is written back in one way. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
"""
{"type":"lock"}                                       | {"type":"lock"}
{ "type" : "lock", "a":[1, 2.5, null] }   # a comment | {"type":"lock","a":[1,2.5,null]}
{"type":"read"}->{"type":"ok","v":"a -> b"}           | {"type":"read"} -> {"type":"ok","v":"a -> b"}
{"type":"read"} -> {"type":"a"} OR {"type":"b"}       | {"type":"read"} -> {"type":"a"} or {"type":"b"}
{"type":"read"} => {"type":"a","v":[]} in any order   | {"type":"read"} -> {"type":"a","v":[]} in any order
{"type":"read"} -> the same answer everywhere         | {"type":"read"} -> same
{"type":"read"} ->SAME  in any order final?           | {"type":"read"} -> same in any order :final?
{"type":"read"} -> {"body":"hello"}                   | {"type":"read"} -> {"body":"hello"}
""")
    void aRequestIsReadAndWrittenBack(String typed, String written) {
        assertEquals(scenario(written), Scripts.scenario(scenario(typed)).write());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {"type":"lock"} -> {"type":"lock_ok"          | the answer is not JSON (Unexpected end-of-input
                    {type:"lock"}                                 | the request is not JSON (Unexpected character
                    {"element":1}                                 | the request must be an object with a type
                    {"src":"c1","body":{"type":"lock"}}           | write only the body of the message
                    {"type":"lock"} -> {"body":{"type":"ok"}}     | write only the body of the message
                    {"type":"lock"} -> [1]                        | the answer must be an object
                    {"type":"lock"} ->                            | the answer must be an object
                    {"type":"lock"} {"type":"lock_ok"}            | a request may be followed by " -> " and the expected
                    """)
    void aMistakeIsNamedWithItsLine(String step, String complaint) {
        LenientText.Unreadable e = assertThrows(LenientText.Unreadable.class, () -> Scripts.scenario(scenario(step)));
        assertTrue(e.getMessage().contains("line 3: " + complaint), e.getMessage());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {"type":"r_ok","v":[1,2]}                 | {"type":"r_ok","v":[1,2],"more":7} | valid
                    {"type":"r_ok","v":[1,2]}                 | {"type":"r_ok","v":[2,1]}          | invalid
                    {"type":"r_ok","v":[1,2]} in any order    | {"type":"r_ok","v":[2,1]}          | valid
                    {"type":"r_ok","v":[1,1,2]} in any order  | {"type":"r_ok","v":[1,2,2]}        | invalid
                    {"type":"r_ok","v":1}                     | {"type":"r_ok","v":1.0}            | valid
                    {"type":"r_ok","v":1}                     | {"type":"r_ok","v":"1"}            | invalid
                    {"type":"r_ok","v":null}                  | {"type":"r_ok"}                    | invalid
                    {"type":"no"} or {"type":"r_ok"}          | {"type":"r_ok"}                    | valid
                    """)
    void anAnswerHasAllThatIsExpected(String expected, String answer, String verdict) {
        Object reply = RequestExpectation.of(value(answer)).body();
        Verdict judged =
                CHECKER.check(
                        new HistoryBuilder()
                                .invoke(0, RequestExpectation.REQUEST, value("{\"type\":\"r\"} -> " + expected))
                                .ok(0, reply)
                                .history());
        assertEquals(verdict, judged.valid().toString());
    }

    /** Each row has the value of one field, in an expected reply that has no type. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {}                        | {}                            | false | valid
                    {}                        | {"a":1}                       | false | invalid
                    {}                        | []                            | false | invalid
                    {"a":{}}                  | {"a":{"b":1}}                 | false | invalid
                    {"a":1}                   | {"a":1,"b":2}                 | false | valid
                    [{}]                      | [{"a":1}]                     | false | valid
                    [[0,7],[1,9]]             | [[1,9],[0,7]]                 | true  | valid
                    [[0,7],[1,9]]             | [[7,0],[9,1]]                 | true  | invalid
                    [{"a":[1,2]}]             | [{"a":[2,1]}]                 | true  | valid
                    [[{"a":[1,2]},3]]         | [[{"a":[2,1]},3]]             | true  | valid
                    [1]                       | [1,1]                         | true  | invalid
                    [{"a":1},{"a":1,"b":1}]   | [{"a":1,"b":1},{"a":1,"b":2}] | true  | valid
                    [{"a":1},{"b":1},{"c":1}] | [{"a":1,"c":1},{"a":1,"b":1},{"b":1}] | true | valid
                    [{"a":1},{"b":1},{"b":1}] | [{"a":1,"b":1},{"a":1},{"a":1}]       | true | invalid
                    """)
    void aValueMeansWhatItSays(String expected, String actual, boolean isInAnyOrder, String verdict) {
        String line = "{\"type\":\"r\"} -> {\"v\":" + expected + "}" + (isInAnyOrder ? " in any order" : "");
        Object reply = RequestExpectation.of(value("{\"type\":\"r_ok\",\"v\":" + actual + "}")).body();
        HistoryBuilder history = new HistoryBuilder().invoke(0, RequestExpectation.REQUEST, value(line)).ok(0, reply);
        assertEquals(verdict, CHECKER.check(history.history()).valid().toString());
    }

    @Test
    void aStepForAllNodesIsOneForEach() {
        String steps = scenario("{\"type\":\"read\"} -> same").replace("--nodes n0", "--nodes n0,n1");
        assertEquals(
                steps.replaceFirst("(?m)^(1.*)n0(.*\n)", "$1n0$2$1n1$2"),
                Scenario.read(
                                "x",
                                steps.replace("s  n0", "s  all"),
                                Scripts.parse(List.of("-w", "echo", "--nodes", "n0,n1"), 1))
                        .write());
    }

    /** Each answer is that of another node. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    same              | {"type":"ok","v":[1,2]}   | {"type":"ok","v":[1,2]}       | valid
                    same              | {"type":"ok","v":[1,2]}   | {"type":"ok","v":[2,1]}       | invalid
                    same in any order | {"type":"ok","v":[1,2]}   | {"type":"ok","v":[2,1]}       | valid
                    same              | {"type":"ok"}             | {"type":"ok","v":[2,1]}       | invalid
                    same              | {"type":"error","code":1} | {"type":"error","code":1}     | invalid
                    """)
    void allNodesGiveTheSameAnswer(String expected, String one, String other, String verdict) {
        Object request = value("{\"type\":\"r\"} -> " + expected);
        assertEquals(
                verdict,
                CHECKER.check(
                                new HistoryBuilder()
                                        .invoke(0, RequestExpectation.REQUEST, request)
                                        .ok(0, RequestExpectation.of(value(one)).body())
                                        .invoke(1, RequestExpectation.REQUEST, request)
                                        .ok(1, RequestExpectation.of(value(other)).body())
                                        .history())
                        .valid()
                        .toString());
    }

    @Test
    void noAnswerIsNotTheExpectedOneAndNoExpectationIsNoVerdict() {
        assertEquals(
                "invalid",
                CHECKER.check(
                                new HistoryBuilder()
                                        .invoke(
                                                0,
                                                RequestExpectation.REQUEST,
                                                value("{\"type\":\"r\"} -> {\"type\":\"r_ok\"}"))
                                        .info(0)
                                        .history())
                        .valid()
                        .toString());
        assertEquals(
                "unknown",
                CHECKER.check(
                                new HistoryBuilder()
                                        .done(0, RequestExpectation.REQUEST, value("{\"type\":\"r\"}"))
                                        .history())
                        .valid()
                        .toString());
    }
}
