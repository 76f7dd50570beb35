package bench.run.log;

import module java.base;
import bench.check.ErrorSignature;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.Frame;
import bench.history.OpError;
import bench.history.Thrown;
import bench.history.Thrown.Fate;
import bench.history.TimeoutMatcher;
import bench.run.log.LoggedNodeErrors.Printed;
import bench.run.log.Occurrence.Effect;

/** Turns the exceptions in the nodes' logs into findings, and counts an exception only once if it is logged twice. */
final class ExceptionFindings {

    /** Bounds the memory that a node can fill by logging. */
    private static final int MAX_UNCAUGHT_TIMEOUTS = 1_000;

    private final ErrorTally tally;
    private final HelperWarnings helperWarnings;

    private final Map<String, Supplier<Thrown>> firstPrintedByKey = new HashMap<>();
    private final Map<String, Printed> lastPrintedByNode = new HashMap<>();

    /** By the text of each uncaught timeout, how long its rpc had waited. */
    private final Map<String, Long> timeoutMillisByText = new LinkedHashMap<>();

    /** By node, when the simulator last logged a swallowed exception. The program may print the same one at once. */
    private final Map<String, Long> lastHiddenNanos = new HashMap<>();

    ExceptionFindings(ErrorTally tally, HelperWarnings helperWarnings) {
        this.tally = tally;
        this.helperWarnings = helperWarnings;
    }

    /** Counts an exception. The supplier gives it with all frames that have been read by the time of the call. */
    void noteException(Occurrence occurrence, Supplier<Thrown> withLaterFrames) {
        Thrown thrown = withLaterFrames.get();
        switch (thrown.fate()) {
            case PRINTED, ENDED_THREAD -> notePrintedException(occurrence, thrown, withLaterFrames);
            case CAUGHT, FUTURE, PERIODIC -> noteHiddenException(occurrence, thrown);
            case UNCAUGHT -> {} // its thread prints it next
            case ENDED_WORK -> noteExceptionInHelper(occurrence, thrown);
        }
    }

    /** Notes an exception that the program or its runtime has printed. */
    private void notePrintedException(Occurrence occurrence, Thrown thrown, Supplier<Thrown> withLaterFrames) {
        lastPrintedByNode.put(occurrence.node(), new Printed(occurrence.nanos(), withLaterFrames));
        boolean followsHidden = lastHiddenNanos.remove(occurrence.node(), occurrence.nanos());
        if (followsHidden && thrown.fate() == Fate.PRINTED) {
            return; // the simulator has just reported the same exception
        }

        String key = ErrorSignature.of(thrown.text());
        boolean isCounted = tally.tryAdd(key, occurrence, findingOf(thrown).with("logged", thrown.text()));
        if (isCounted) {
            firstPrintedByKey.putIfAbsent(key, withLaterFrames);
        }
    }

    /** Notes an exception that only the simulator has seen, because the program or a future has swallowed it. */
    private void noteHiddenException(Occurrence occurrence, Thrown thrown) {
        lastHiddenNanos.put(occurrence.node(), occurrence.nanos());

        Fate fate = thrown.fate();
        Detail detail = fate == Fate.PERIODIC ? Detail.Plain.ENDED_THREAD : Detail.Plain.NONE;
        Finding finding = withException(findingOf(thrown), thrown).with(Finding.nameOf(fate), true).with(detail);
        Effect effect = fate == Fate.CAUGHT ? occurrence.effect() : Effect.ENDED_TASK;
        tally.tryAdd(thrown.place() + fate, occurrence.withEffect(effect), finding);
    }

    /** Notes an exception that has ended a handler or a timer of the helper. */
    private void noteExceptionInHelper(Occurrence occurrence, Thrown thrown) {
        if (thrown.stack().isEmpty()) {
            return; // the script has no part in it
        }
        if (helperWarnings.repeatsLastMisuse(thrown)) {
            return; // the misuse has a finding already
        }

        rememberIfTimeout(thrown);
        Finding classified = timeoutFindingOf(thrown).orElseGet(() -> findingOf(thrown));
        Finding finding = withException(classified, thrown).with("task", thrown.work());
        boolean wasHandlingMessage = thrown.work().startsWith("{"); // the work is then the message's JSON
        Effect effect = wasHandlingMessage ? Effect.ENDED_HANDLER : Effect.ENDED_TASK;
        tally.tryAdd(thrown.place() + finding.code(), occurrence.withEffect(effect), finding);
    }

    private void rememberIfTimeout(Thrown thrown) {
        boolean isTimeout = thrown.rpcError().isPresent() && thrown.rpcError().get().code() == OpError.TIMED_OUT;
        if (isTimeout && timeoutMillisByText.size() < MAX_UNCAUGHT_TIMEOUTS) {
            timeoutMillisByText.putIfAbsent(thrown.text(), thrown.rpcError().get().waitedMillis());
        }
    }

    /**
     * Returns a finding if an exception is an uncaught timeout. Only the end of its text is compared, because a timeout
     * may pass through several nodes: n2's rpc times out, n2 sends the text to n1 as an error reply, and n1 throws an
     * exception that ends with that text.
     */
    private Optional<Finding> timeoutFindingOf(Thrown thrown) {
        for (Map.Entry<String, Long> timeout : timeoutMillisByText.entrySet()) {
            if (thrown.text().endsWith(timeout.getKey())) {
                long millis = timeout.getValue();
                Finding finding = Finding.of(Code.UNCAUGHT_TIMEOUT).with(new Detail.Timeout(millis));
                return Optional.of(finding.with("timeout", millis));
            }
        }
        return Optional.empty();
    }

    private static Finding findingOf(Thrown thrown) {
        return Finding.of(thrown.text().contains("AssertionError") ? Code.FAILED_ASSERTION : Code.EXCEPTION);
    }

    /** Adds the text and the innermost frame of an exception to a finding. */
    private static Finding withException(Finding finding, Thrown thrown) {
        List<Frame> innermost = thrown.stack().stream().limit(1).toList();
        return finding.with("place", thrown.place()).with("exception", thrown.text()).withStack(innermost);
    }

    /**
     * Returns the finding with this key, completed by what is known about a printed exception only after the lines
     * below it have been read. The finding of any other error is returned unchanged.
     */
    Finding withStackTrace(String key, Finding finding) {
        Supplier<Thrown> firstPrinted = firstPrintedByKey.get(key);
        if (firstPrinted == null) {
            return finding;
        }
        Thrown printed = firstPrinted.get();
        boolean endsThread = printed.fate() == Fate.ENDED_THREAD;
        Detail ifSurvived = TimeoutMatcher.LENIENT.matches(printed) ? Detail.Plain.PRINTED_TIMEOUT : Detail.Plain.NONE;
        Detail detail = endsThread ? Detail.Plain.ENDED_THREAD : ifSurvived;
        return finding.withStack(printed.stack()).with("ended-thread", endsThread).with(detail);
    }

    Optional<Printed> lastPrinted(String node) {
        return Optional.ofNullable(lastPrintedByNode.get(node));
    }
}
