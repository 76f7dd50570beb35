package bench.report.explain.txn;

import module java.base;
import bench.base.text.Times;
import bench.check.Anomaly;
import bench.check.Violation;
import bench.check.elle.Mop;
import bench.history.Op;
import bench.report.explain.Explanation;
import bench.report.explain.Hint;
import bench.report.explain.RootCause;
import bench.report.explain.Run;
import bench.report.explain.register.FailedWriteExplainer;
import bench.report.explain.trace.VersionTrace.Version;

/** Tells of transactions that got in each other's way: what each did, where and when, and which message came late. */
public final class TxnAnomalyExplainer {

    /** How a checker calls a transaction, outside of quoted keys and values. */
    private static final Pattern NAME = Pattern.compile("(?<![\"\\w])T(\\d+)(?![\"\\w])");
    private static final Pattern DESCRIPTION =
            Pattern.compile("(?:T\\d+ = |.*'s client at .* s: \\[).*", Pattern.DOTALL);
    private static final String NO_ORDER = "No order fits these transactions.";

    private final Violation violation;
    private final Run run;
    private final List<Op> txns;
    private final TxnFormatter words;

    public TxnAnomalyExplainer(Violation violation, Run run) {
        this.violation = violation;
        this.run = run;
        this.txns = violation.operations();
        this.words = new TxnFormatter(run, txns);
    }

    public static boolean areIn(Violation violation) {
        return !violation.operations().isEmpty()
                && violation.operations().stream().allMatch(op -> op.f().equals("txn"));
    }

    /** The writes whose copies the story of this violation may tell of. */
    public static Stream<Version> versionsIn(Violation violation) {
        List<Op> txns = violation.operations();
        return Stream.concat(MissedWrite.among(txns).stream().flatMap(MissedWrite::versions),
                txns.stream().filter(Op::isFail).flatMap(TxnAnomalyExplainer::firstWrite));
    }

    public Explanation tell(Explanation usual) {
        Anomaly anomaly = Anomaly.named(violation.anomaly());
        String[] claims = usual.title().replace(anomaly.describe(), "").split(": ", 2);
        if (anomaly.meaning() == null || claims.length < 2) {
            return usual;
        }
        String meaning = anomaly.meaning().replaceFirst("^[^:]*: ", "");
        String title = "%s%s (%s)%s.".formatted(meaning.substring(0, 1).toUpperCase(Locale.ROOT), meaning.substring(1),
                anomaly.name(), claims[0]);
        Optional<MissedWrite> missed = MissedWrite.among(txns);
        Optional<RootCause> cause = missed.flatMap(each -> each.cause(run)).or(this::brokenPromise);
        List<String> text = new ArrayList<>(List.of(title));
        if (missed.isPresent() && missed.get().isInPart()) {
            text.addAll(missed.get().sentences(run));
        } else {
            if (!claims[1].equals(NO_ORDER)) {
                text.add(renamed(claims[1]));
            }
            if (usual.lines().stream().anyMatch(line -> DESCRIPTION.matcher(line).matches())) {
                text.addAll(words.sentences());
            }
            usual.lines().stream().filter(line -> cause.isEmpty() && !DESCRIPTION.matcher(line).matches())
                    .map(this::renamed).forEach(text::add);
        }
        Explanation story = missed.filter(MissedWrite::isInPart).map(each -> List.of(each.writer(), each.reader()))
                .map(usual::withOperations).orElse(usual).withText(text);
        return cause.map(found -> story.and(found.lines())
                .withHint(found.hint() == null ? usual.advice() : Hint.named(found.hint()))
                .withValue("").withMessages(found.messages())).orElse(story);
    }

    /** A node failed a transaction that another node had got, and so could not know whether it would happen. */
    private Optional<RootCause> brokenPromise() {
        return txns.stream().filter(Op::isFail).flatMap(op -> firstWrite(op)
                        .flatMap(version -> FailedWriteExplainer.passedOn(op, version, run).stream()))
                .findFirst().map(copy -> new RootCause(List.of("%s had passed it on to %s, which got it at %s (%s)."
                        .formatted(copy.src(), copy.dest(), Times.seconds(copy.received()), copy.type())),
                        List.of(copy.id()), "passed-on"));
    }

    private static Stream<Version> firstWrite(Op txn) {
        return Mop.all(txn.value()).stream().filter(step -> !step.isRead()).limit(1)
                .map(step -> Version.of(step.key(), step.value()));
    }

    /** The same with the numbers of the transactions in the order of time. */
    private String renamed(String line) {
        return NAME.matcher(line).replaceAll(name -> {
            int number = Integer.parseInt(name.group(1));
            return number <= txns.size() ? words.name(txns.get(number - 1)) : name.group();
        });
    }
}
