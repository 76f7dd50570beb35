import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.Checker;
import bench.check.EmptyStoreChecker;
import bench.check.ForgottenKeyChecker;
import bench.check.KeyAccess;
import bench.check.SetFull;
import bench.check.Stats;
import bench.check.UnwrittenValueChecker;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.elle.CausalConsistency;
import bench.check.elle.ListAppend;
import bench.check.elle.RwRegister;
import bench.check.kafka.KafkaChecker;
import bench.check.linear.Linearizable;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Edn;
import bench.workload.Counter;
import bench.workload.Echo;
import bench.workload.UniqueIds;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each file in tests/verdicts has small histories, and what the checkers say of them. This writes the answers anew, to
 * be read in the diff:
 *
 * <pre>REWRITE=1 lib/bin/jbang tests/AllTests.java VerdictsTest</pre>
 *
 * <p>A case begins with a comment. Its history is in the notation of {@link Histories}, and may go on after a question.
 * A question names a checker, what that is asked for, and details of its results: {@code lists serializable :not ->}.
 * The answer is the verdict, the anomalies, and these details, where {@code #7} is the operation of that index. After
 * {@code why}, the checker's words follow, too.
 */
class VerdictsTest {

    private static final Path FOLDER = Shell.home().resolve("tests/verdicts");
    private static final Pattern QUESTION = Pattern.compile("(why )?([a-z-]+)((?: [\\w.,+-]+)*)((?: :\\S+)*) ->.*");

    static Stream<Path> files() throws IOException {
        return Files.list(FOLDER).sorted();
    }

    @ParameterizedTest
    @MethodSource("files")
    void checkersSayWhatIsExpected(Path file) throws IOException {
        CasesFile verdicts = new CasesFile(file);
        for (String text : verdicts.cases()) {
            verdicts.check(text, answered(text));
        }
    }

    private static String answered(String text) {
        List<String> events = new ArrayList<>();
        StringBuilder answered = new StringBuilder();
        for (String line : text.split("(?<=\n)")) {
            Matcher question = QUESTION.matcher(line.strip());
            if (question.matches()) {
                answered.append(line, 0, line.indexOf(" ->"))
                        .append(answer(question, Histories.of(events.toArray(String[]::new))));
            } else if (!line.startsWith("  ")) {
                answered.append(line);
            }
            if (line.matches("(?s)[(0-9].*")) {
                events.add(line.strip());
            }
        }
        return answered.toString();
    }

    private static String answer(Matcher question, History history) {
        Verdict verdict = checker(question.group(2), question.group(3).strip()).check(history);
        List<String> anomalies = verdict.violations().stream().map(Violation::anomaly).toList();
        assertEquals(Set.of(), AnomalyTest.withoutRow(anomalies), "these anomalies need a row in anomalies.txt");
        StringBuilder answer = new StringBuilder(" -> ").append(verdict.valid());
        if (!anomalies.isEmpty() && !anomalies.equals(List.of("unknown"))) {
            answer.append(": ").append(String.join(", ", anomalies));
        }
        Stream.of(question.group(4).split(" :"))
                .skip(1)
                .forEach(detail -> answer.append("; ").append(brief(verdict.fields().get(detail), history)));
        if (question.group(1) != null) {
            verdict.complaints().forEach(complaint -> answer.append("\n  ").append(complaint.replace("\n", "\n  ")));
        }
        return answer.append("\n").toString();
    }

    private static String brief(Object detail, History history) {
        String text = Edn.write(detail);
        for (Op op : history.ops()) {
            text = text.replace(Edn.write(op), "#" + op.index());
        }
        return text;
    }

    private static Verdict checkMemory(History history) {
        KeyAccess.Reader accesses = Histories.accesses(history);
        boolean hasTransactions = history.invocations().allMatch(op -> op.f().equals("txn"));
        return Verdict.of(
                Map.of(),
                Stream.of(
                                UnwrittenValueChecker.leftOver(history, accesses),
                                ForgottenKeyChecker.in(history),
                                EmptyStoreChecker.in(history, accesses).filter(_ -> hasTransactions))
                        .flatMap(Optional::stream)
                        .toList());
    }

    private static Checker checker(String name, String argument) {
        List<String> words = argument.isEmpty() ? List.of() : List.of(argument.split(" "));
        return switch (name) {
            case "registers" -> new RwRegister(words);
            case "lists" -> new ListAppend(words);
            case "causality" ->
                    words.isEmpty()
                            ? new CausalConsistency()
                            : CausalConsistency.demandedBy(words).orElse(_ -> Verdict.of(Map.of(), List.of()));
            case "logs" -> new KafkaChecker();
            case "set" -> new SetFull("add");
            case "linear" -> words.isEmpty() ? new Linearizable() : new Linearizable(Long.parseLong(argument));
            case "counter" -> Counter::check;
            case "ids" -> UniqueIds::check;
            case "echo" -> Echo::check;
            case "stats" -> new Stats(Set.copyOf(words));
            case "availability" -> Stats.availability(words.isEmpty() ? null : Double.valueOf(argument));
            case "memory" -> VerdictsTest::checkMemory;
            default -> throw new IllegalArgumentException("no checker: " + name);
        };
    }
}
