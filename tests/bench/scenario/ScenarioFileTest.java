import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.io.LenientText;
import bench.run.Plan;
import bench.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A scenario survives writing and reading, and errors in its text are located. */
@Tag("quick")
class ScenarioFileTest {

    private static final String TEXT = """
            # A value gets lost in a cut.
            # Nobody sends it again.
            test -w broadcast --nodes n0,n1,n2 --latency 100 --seed 17
            ----
            0.0009 s  cut n2 | n0 n1
            0.001 s  n0 broadcast 0
            0.500 s  n1/1 txn [[:r 1 nil] [:w 2 "x"]]
            1.000 s  kill n1
            2.000 s  restart
            9.940 s  heal
            9.950 s  cut {"n0" ["n1"]}
            9.960 s  begin slow
            9.970 s  end slow
            9.980 s  begin clock {"n1" [35000 107]}
            9.990 s  end clock
            20.000 s  n2 read nil :final?
            lose n0 -> n1 #3
            double n1 -> seq-kv #1
            delay seq-kv -> n1 #2 until 0.500301 s
            ----
            invalid: lost
            """;

    @Test
    void aTextIsReadAndWrittenBack() {
        assertEquals(TEXT, Scripts.scenario(TEXT).write());
    }

    @Test
    void whatIsTooLongForAPageIsWrittenInSeveralLinesAndReadAgain() {
        Scenario lost = Scripts.scenario(TEXT);
        Scenario scenario = new Scenario("A value gets lost. ".repeat(20).strip(), lost.command(), lost.plan(),
                lost.expected());
        List<String> command = new ArrayList<>(scenario.command());
        IntStream.range(0, 20).forEach(i -> command.addAll(List.of("--consistency-models", "read-atomic")));
        Scenario longer = new Scenario(scenario.title(), command, scenario.plan(), scenario.expected());
        String text = longer.write();
        assertTrue(text.lines().allMatch(line -> line.length() <= 110), text);
        Scenario read = Scripts.scenario(text);
        assertEquals(command, read.command());
        assertEquals(scenario.title(), read.title().replace('\n', ' '));
        assertEquals(text, read.write());
    }

    @Test
    void stepsMayStandInAnyOrder() {
        Plan plan = Scripts.scenario("test\n----\n2 s  n0 read\n1.5 s  n0 broadcast 7\n").plan();
        assertEquals(List.of("broadcast", "read"), plan.calls().stream().map(call -> call.invocation().f()).toList());
    }

    @Test
    void argumentsOfNodesStayWhole() {
        List<String> command = List.of("test", "-w", "echo", "--", "two words", "it's", "#3", "a;b", "$5");
        Scenario scenario = new Scenario("", command, Scripts.scenario(TEXT).plan(), "");
        assertEquals(command, Scripts.scenario(scenario.write()).command());
    }

    // ---- as people type, save and paste it ----

    private static final String LOST = """
            # A value gets lost in a cut.
            test -w broadcast --nodes n0,n1,n2 --latency 100 --seed 1
            ----
            0.100 s  n0 broadcast 1
            1.000 s  cut n1 n2 | n0
            1.100 s  n0 broadcast 2
            2.000 s  heal
            13.000 s  n1 read nil :final?
            lose n0 -> n1 #1
            ----
            invalid: lost
            """;

    private static Scenario readForItsTest(String text) {
        List<String> command = Scripts.scenario(text).command();
        return Scenario.read("x", text, Scripts.parse(command.subList(1, command.size()), 1));
    }

    /** Each of these is the same scenario, with one thing written in another way. */
    @ParameterizedTest
    @CsvSource(delimiter = '>', quoteCharacter = '`', textBlock = """
            1.100 s  n0 broadcast 2   > 1.1s n0 broadcast 2
            1.100 s  n0 broadcast 2   > 1100 ms  n0 broadcast 2
            1.100 s  n0 broadcast 2   > - 1.100 s  n0 broadcast 2
            1.100 s  n0 broadcast 2   > • 1.100 s  n0 broadcast 2
            1.100 s  n0 broadcast 2   > +1.100 s  n0 broadcast 2
            1.100 s  n0 broadcast 2   > 1.100 s  n0 broadcast 2  # the second
            1.100 s  n0 broadcast 2   > 1.100 s  n0 broadcast 2  // the "second"
            2.000 s  heal             > 2.000 s  Heal   ; now it is over
            cut n1 n2 | n0            > cut n1,n2 | n0
            cut n1 n2 | n0            > cut n1, n2|n0
            cut n1 n2 | n0            > begin partition n1 n2 | n0
            cut n1 n2 | n0            > partition n1 n2 | n0
            1.100 s  n0 broadcast 2   > 1.1 sec n0 broadcast 2
            cut n1 n2 | n0            > cut {"n1":["n0"],"n2":["n0"],"n0":["n1","n2"]}
            invalid: lost             > Invalid: lost
            invalid: lost             > ✗ Invalid: lost
            invalid: lost             > **invalid: lost**.
            invalid: lost             > invalid: lost\\0
            `# A value`               > A value
            `# A value`               > #A value
            test -w                   > $ maelstrom test -w
            test -w                   > me@host:~/kv$ DEBUG=1 maelstrom test -w
            test -w                   > Test -w
            invalid: lost             > **Invalid: lost**\\n```
            read nil :final?          > read :final?
            read nil :final?          > read final?
            test -w                   > -w
            --latency 100             > \\\\\\n  --latency 100 \\\\\\n
            --latency 100             > --bin 'jbang my.java' --latency 100
            --latency 100             > --latency 100 --bin=my.java
            ----                      > -------
            ----                      > ====
            """)
    void anotherWayToWriteItMeansTheSame(String plain, String typed) {
        String text = LOST.replace(plain, typed.translateEscapes());
        assertEquals(readForItsTest(LOST), readForItsTest(text), text);
    }

    /** A command with such a character must not be taken for a part of the title. */
    @ParameterizedTest
    @CsvSource(delimiter = '>', textBlock = """
            1.100 s       > 1.100\u00a0s               > line 6: U+00A0
            1.100 s       > \u00a01.100 s              > line 6: U+00A0
            broadcast 2   > broad\u00adcast 2          > line 6: U+00AD
            test -w       > lib/bin/maelstrom test –w > line 2: U+2013
            test -w       > test\u00a0-w               > line 2: U+00A0
            test -w       > –w                        > line 2: U+2013
            --latency 100 > —latency 100              > line 2: U+2014
            --latency 100 > --latency “100”           > line 2: U+201C
            ----          > —————                     > line 3: U+2014
            """)
    void aTypographicCharacterIsRefusedWithItsLine(String plain, String typed, String reason) {
        assertRefused(LOST.replace(plain, typed), reason);
    }

    @Test
    void titlesCommentsAndStringsMayHaveTypographicCharacters() {
        String text = "Zoë’s – test\n# “a”\ntest -w echo --nodes n0\n----\n1 s  n0 echo \"a\u00a0– “b”\"  # –\n";
        Scenario scenario = readForItsTest(text);
        assertEquals("Zoë’s – test\n“a”", scenario.title());
        assertTrue(scenario.write().contains("\"a\u00a0– “b”\""), scenario::write);
    }

    @Test
    void theQuotationOfAMailMeansTheSame() {
        assertEquals(readForItsTest(LOST), readForItsTest(LOST.replace("----", "\n----").replaceAll("(?m)^", "> ")));
        assertEquals(readForItsTest(LOST), readForItsTest(LOST.replaceAll("(?m)^", ">> ")));
    }

    /** In JSON, as the bench prints it, a transaction has texts for keywords, and null for nil. */
    @Test
    void jsonMeansTheSameAsEdn() {
        String edn = "test -w txn-rw-register --nodes n0\n----\n1 s  n0 txn [[:r 74 nil] [:w 74 8]]\n";
        assertEquals(readForItsTest(edn), readForItsTest(edn.replace("[[:r 74 nil] [:w 74 8]]",
                "[[\"r\",74,null],[\"w\",74,8]]")));
        String log = "test -w kafka --nodes n0\n----\n1 s  n0 send [[:send \"32\" 10]]\n";
        assertEquals(readForItsTest(log), readForItsTest(log.replace(":send \"32\" 10", "\"send\",\"32\",10")));
    }

    /** What makes no sense, and what a run would pass over in silence, because its test does not have it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            broadcast   | 1 s  cut n0              | a partition needs two sides, as in "cut n2
            broadcast   | 1 s  cut n0 / N1         | a partition needs two sides
            broadcast   | 1 s  begin slow 10       | the fault slow takes no value
            broadcast   | 1 s  begin earthquake    | there is no fault "earthquake"
            broadcast   | 1 s  begin clock {"n1" 5} | the fault clock names a node, by how many ms its clock \
            leaps ahead, and its speed from then on in %, as in {"n1" [35000 107]}
            broadcast   | 1 s  begin clock {"N1" [1 1]} | there is no node N1, only n0, n1
            broadcast   | 1 s  begin partition     | the fault partition names nodes, as in "cut n1
            broadcast   | 1 s  kill                | the fault kill names nodes, as in "kill n1"
            broadcast   | 1 s  kill n7             | there is no node n7, only n0, n1
            broadcast   | 1 s  n0                  | an operation is "NODE OPERATION VALUE"
            broadcast   | 1 s  n0 Broadcast 2      | there is no operation Broadcast; broadcast has broadcast 7 and read
            broadcast   | 1 s  N0 broadcast 2      | there is no node N0, only n0, n1
            broadcast   | 1 s  n0/1 broadcast 2    | n0 has 1 client: --concurrency sets the number
            broadcast   | 1 s  n0 broadcast "2"    | the value must be a whole number, as in broadcast 7
            broadcast   | 1 s  n0 broadcast        | broadcast needs a value, as in broadcast 7
            broadcast   | 1 s  n0 broadcast 1 2    | there is more than one EDN value
            broadcast   | 1 s  n0 read nil :fianl? | there is no flag fianl?, only final?, seek-to-beginning?
            broadcast   | 1,1 s  n0 read           | a time is written with a decimal point, as in 1.1 s
            broadcast | 1 minute n0 read | a scenario line is "SECONDS s  NODE OPERATION VALUE", a fault, or "lose NODE
            broadcast   | n0 read                  | a scenario line is
            broadcast   | lose n0 -> n1 #0         | a scenario line is
            broadcast   | lose n0 -> n1 #1 until 2 s | a delay must end with "until", and no other line may
            broadcast   | delay n0 -> n1 #1        | a delay must end with "until", and no other line may
            broadcast   | lose seq-kv -> N1 #1     | there is no node N1
            kafka       | 1 s  n0 send [["send" 32 10]] | a key must be a string, as in send [[:send "key" 7]]
            kafka       | 1 s  n0 send [[:sent "k" 10]] | a micro-operation must begin with :send
            kafka       | 1 s  n0 assign 5         | the value must be a list, as in assign ["key"]
            txn-rw-register | 1 s  n0 txn [[:r "x" nil]] | a key must be a whole number, as in txn [[:r 1 nil] [:w 1 7]]
            txn-rw-register | 1 s  n0 txn [[:append 1 2]] | a micro-operation must begin with :r
            txn-rw-register | 1 s  n0 txn [[:r 1]] | [:r 1] should have 3 parts
            txn-rw-register | 1 s  n0 txn [[:r 1   | the EDN text ends in the middle of a value
            echo        | 1 s  n0 echo 5           | the value must be a string, as in echo "hello"
            """)
    void aStepThatCannotBeIsNamed(String workload, String step, String reason) {
        assertRefused("test -w " + workload + " --nodes n0,n1\n----\n" + step + "\n", "line 3: " + reason);
    }

    @Test
    void aValueBeyondALimitIsRefusedInOneShortLine() {
        String deep = "[".repeat(100_000) + "]".repeat(100_000);
        for (String step : List.of("n0 echo %s", "n0 {\"type\":\"echo\",\"echo\":%s}", "cut {n0 %s}")) {
            for (String value : List.of(deep, "7".repeat(1_001))) {
                String text = "test -w echo --nodes n0\n----\n1 s  " + step.formatted(value) + "\n";
                String reason = assertThrows(LenientText.Unreadable.class, () -> readForItsTest(text)).getMessage();
                assertTrue(reason.matches("x, line 3: .* exceeds the maximum allowed \\(1000\\): .{1,250}"), reason);
            }
        }
    }

    @Test
    void aStringMayHaveVeryManyEscapes() {
        assertDoesNotThrow(() ->
                readForItsTest("test -w echo --nodes n0\n----\n1 s  n0 echo \"" + "\\n".repeat(100_000) + "\"\n"));
    }

    private static void assertRefused(String text, String reason) {
        var mistake = assertThrows(LenientText.Unreadable.class, () -> readForItsTest(text));
        assertTrue(mistake.getMessage().startsWith("x, " + reason), mistake.getMessage());
    }

    @Test
    void aTestAndItsStepsNeedEachOther() {
        assertRefused("test -w echo\n", "line 1: there is no line of ---- between the command and the scenario lines");
        assertRefused("----\n1 s  n0 read\n", "line 1: a scenario must begin with a test");
    }
}
