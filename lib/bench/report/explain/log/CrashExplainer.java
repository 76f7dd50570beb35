package bench.report.explain.log;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.finding.Finding;
import bench.finding.Frame;
import bench.finding.NodeError;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Thrown;
import bench.net.Exit;
import bench.net.Header;
import bench.net.Message;
import bench.node.NodeFailure;
import bench.report.explain.Explanation;
import bench.report.explain.Run;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Crash;
import bench.report.explain.trace.Trace;
import bench.run.log.LogReader;
import bench.run.log.LoggedNodeErrors;
import bench.run.log.SourceLocation;

/** Tells why a node broke the test: the exception in its log, and the last message that it got before. */
public final class CrashExplainer implements Journal {

    /** How a program reports an error that is no exception, as Rust does when main returns one. */
    private static final Pattern ERROR = Pattern.compile("\\S+ s {2}((?i:error|fatal): .*)");

    /** The time that the bench puts before a line of a log, and the one that Go's logger does. */
    private static final Pattern TIMES = Pattern.compile("^\\S+ s {2}(?:[\\d/]{10} [\\d:.]+ )?");

    private static final String BEGIN_WITH = "Begin with line ";

    private final NodeFailure broken;
    private final Optional<LoggedNodeErrors.Printed> thrown;
    private final Map<Long, Event.Send> underWay = new HashMap<>();
    private Event.Send last;
    private long lastNanos;
    private OptionalLong ended = OptionalLong.empty();
    private final List<String> others = new ArrayList<>();

    private CrashExplainer(NodeFailure broken, Run run) {
        this.broken = broken;
        this.thrown = run.log.lastException(broken.node());
        run.replay(this);
    }

    /** @param log the last lines of the node's log */
    public static Explanation tell(NodeFailure broken, Run run, List<String> log) {
        return broken.isAboutTraffic()
                ? RunawayExplainer.explain(broken, run)
                : new CrashExplainer(broken, run).tell(log);
    }

    /** Shows the code at which a node has crashed, in place of the hint that names it. */
    public static Explanation withCode(Explanation story, List<SourceExcerpt> code) {
        return story.withSource(code)
                .withHint(
                        story.hint().stream().filter(hint -> code.isEmpty() || !hint.startsWith(BEGIN_WITH)).toList());
    }

    /** Returns when a node threw or exited, if that is what a finding reports. */
    public static Optional<Crash> crashOf(Finding finding, Run run) {
        if (finding.detail() instanceof NodeFailure broken) {
            boolean mayHaveThrown = hasExited(broken) || broken.kind() == NodeFailure.Kind.PROTOCOL;
            return mayHaveThrown ? new CrashExplainer(broken, run).crash() : Optional.empty();
        }
        boolean isLogged = finding.kind() == Finding.Kind.EXCEPTION || finding.kind() == Finding.Kind.MISUSE;
        if (!isLogged || finding.nanos().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Crash(finding.nodes().getFirst(), finding.nanos().getAsLong(), true));
    }

    private Optional<Crash> crash() {
        Optional<Crash> logged = thrown.map(printed -> new Crash(broken.node(), printed.nanos(), true));
        if (broken.exit().isEmpty()) {
            boolean hasThrown =
                    printedInstead().isPresent() || broken.mistake().type() == NodeError.Type.THREW_BEFORE_ANSWER;
            return hasThrown ? logged : Optional.empty();
        }
        boolean isExplainedByLog = logged.isPresent() && broken.exit().get().cause().isEmpty();
        return isExplainedByLog ? logged : Optional.of(new Crash(broken.node(), exitNanos(), false));
    }

    /** In real time, the exit and the journal both tell only by when the node had ended, so the earlier one counts. */
    private long exitNanos() {
        return Math.min(broken.exit().orElseThrow().nanos(), ended.orElse(Long.MAX_VALUE));
    }

    /** Another thread can keep a process alive long after its exception. */
    private String describeExit() {
        String how = broken.exit().orElseThrow().how();
        String crashedAt = Times.seconds(crash().orElseThrow().nanos());
        String exitedAt = Times.seconds(exitNanos());
        if (crashedAt.equals(exitedAt)) {
            return "It %s at %s.".formatted(how, exitedAt);
        }
        return "It logged that at %s, and %s at %s.".formatted(crashedAt, how, exitedAt);
    }

    /** Whether the node has ended by itself. */
    public static boolean hasExited(NodeFailure broken) {
        return broken.kind() == NodeFailure.Kind.CRASH;
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send when send.dest().equals(broken.node()) -> underWay.put(send.id(), send);
            case Event.Recv recv when underWay.containsKey(recv.id()) && isBefore(nanos) -> {
                last = underWay.remove(recv.id());
                lastNanos = nanos;
            }
            case Event.NodeChange(String node, Event.State state, String _) when state == Event.State.CRASHED -> {
                if (node.equals(broken.node())) {
                    ended = OptionalLong.of(nanos);
                } else {
                    others.add(node);
                }
            }
            default -> {}
        }
    }

    /** A node that has ended, or logged its exception, still gets messages until its end is noticed. */
    private boolean isBefore(long nanos) {
        return ended.isEmpty()
                && nanos <= broken.exit().map(Exit::nanos).orElse(Long.MAX_VALUE)
                && (thrown.isEmpty() || nanos <= thrown.get().nanos());
    }

    private static Optional<String> errorIn(List<String> log) {
        return log.reversed().stream()
                .map(ERROR::matcher)
                .filter(Matcher::matches)
                .findFirst()
                .map(error -> Phrases.plain(error.group(1)));
    }

    /** What Go's {@code log.Fatal} and a shell print before they exit looks like any other line. */
    private static Optional<String> lastLine(List<String> log) {
        return log.reversed().stream()
                .findFirst()
                .map(line -> TIMES.matcher(line).replaceFirst(""))
                .filter(line -> line.matches("\\S.*") && !LogReader.COPIED_MESSAGE.matcher(line).lookingAt())
                .map(Phrases::plain);
    }

    /** What a silent node has printed in place of its answer: after the request, or as a thread died before it. */
    private Optional<Thrown> printedInstead() {
        NodeError.Type type = broken.mistake().type();
        if (type != NodeError.Type.NO_ANSWER && type != NodeError.Type.NO_ANSWER_AFTER_REQUEST) {
            return Optional.empty();
        }
        return thrown.map(printed -> printed.exception().get())
                .filter(exception ->
                        last == null
                                ? exception.fate() == Thrown.Fate.ENDED_THREAD
                                : Header.of(last.body()).type().equals(unanswered()));
    }

    private Object unanswered() {
        return broken.mistake().values().getFirst();
    }

    /** The frames of the exception that has ended the node, or left a request unanswered; none for other failures. */
    private List<Frame> stack() {
        if (broken.mistake().values().stream().findFirst().orElse(null) instanceof Thrown.Origin(List<Frame> stack)) {
            return stack;
        }
        Optional<Thrown> cause =
                hasExited(broken) ? thrown.map(printed -> printed.exception().get()) : printedInstead();
        return cause.map(Thrown::stack).orElse(List.of());
    }

    private Explanation tell(List<String> log) {
        Optional<String> cause =
                broken.exit()
                        .flatMap(Exit::cause)
                        .or(() -> thrown.map(exception -> Phrases.plain(exception.text().strip())))
                        .or(() -> errorIn(log));
        List<String> lines = new ArrayList<>();
        boolean hasCrashed = ended.isPresent() && hasExited(broken);
        if (hasCrashed && cause.isPresent()) {
            lines.add("%s crashed: %s".formatted(broken.node(), cause.get()));
            lines.add(describeExit());
        } else if (printedInstead().orElse(null) instanceof Thrown exception) {
            lines.add(
                    "%s threw an exception, and did not answer %s: %s"
                            .formatted(broken.node(), unanswered(), Phrases.plain(exception.text())));
            if (exception.fate() == Thrown.Fate.PRINTED && broken.mistake().type() == NodeError.Type.NO_ANSWER) {
                lines.add("If it has recovered from that, its answer may still be in an output buffer.");
            }
        } else if (broken.mistake().type() == NodeError.Type.THREW_BEFORE_ANSWER) {
            lines.add(broken.node() + " " + broken.reason());
        } else {
            Optional<String> said =
                    broken.exit().filter(Exit::isUnexplained).isPresent() ? lastLine(log) : Optional.empty();
            lines.add(broken.node() + " " + broken.reason() + said.map(" after it logged: "::concat).orElse(""));
            cause.ifPresent(exception -> lines.add("It had logged: " + exception));
        }
        if (last != null) {
            lines.add(
                    "%s came from %s at %s: %s"
                            .formatted(
                                    hasCrashed
                                            ? "The last message before the crash"
                                            : "The last message that it received",
                                    Message.isClient(last.src()) ? "a client" : last.src(),
                                    Times.seconds(lastNanos),
                                    Phrases.plain(last.body())));
        }
        if (hasCrashed && !others.isEmpty()) {
            lines.add("%s crashed, too.".formatted(Nouns.list(others, 2)));
        }
        String whole = String.join("\n", log);
        List<String> hint = new ArrayList<>(LoggedNodeErrors.cause(whole).stream().toList());
        SourceLocation.in(whole)
                .or(() -> SourceLocation.in(broken.reason()))
                .ifPresent(place ->
                        hint.add(
                                BEGIN_WITH
                                        + "%d of %s: that is where it failed.".formatted(place.line(), place.file())));
        Finding finding = broken.toFinding().withStack(stack());
        return new Explanation(finding, lines.getFirst(), lines, hint, "", log, List.of(), Trace.NONE)
                .withMessages(last == null ? List.of() : List.of(last.id()));
    }
}
