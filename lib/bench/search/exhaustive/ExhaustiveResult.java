package bench.search.exhaustive;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.report.console.Summary;
import bench.run.Plan;
import bench.run.result.Reason;

/**
 * Which runs of a scenario an {@link Exhaustive} search has played, and the run that failed, if one did. Not all
 * messages that are sent can be lost or late: some come when the network is good again.
 */
public record ExhaustiveResult(int messages, int sent, List<Level> levels, Optional<Counterexample> counterexample) {

    /** All runs with so many messages lost or late. If they are not complete, time was up, or a run failed. */
    public record Level(int messages, long runs, long undecided, boolean isComplete) {
    }

    /** A run that fails with the smallest number of messages lost or late. */
    public record Counterexample(Plan plan, Reason reason) {
    }

    /** Whether there is no further run: as many messages as that are never sent. */
    public boolean isEverything() {
        return levels.getLast().runs() == 0 && levels.getLast().isComplete();
    }

    /** Whether nothing could be tried, although nodes send messages. */
    public boolean isEmpty() {
        return messages == 0 && sent > 0 && counterexample.isEmpty();
    }

    public long runs() {
        return levels.stream().mapToLong(Level::runs).sum();
    }

    public Status ending() {
        if (isEmpty()) {
            return Status.UNKNOWN;
        }
        return counterexample.isPresent() ? Status.INVALID : Status.VALID;
    }

    /** Says what was played, and how long it took. */
    public void print(PrintStream out, double seconds) {
        new Summary(out).figure("Exhaustive", lines());
        out.println("Choices     " + messages + " of " + Nouns.count(sent, "message")
                + " between nodes and services, in the run where all arrive on time");
        out.printf(Locale.ROOT, "Speed       %s in %.1f s, %.0f a second%n", Nouns.count(runs(), "run"), seconds,
                runs() / seconds);
    }

    /** What is known of all runs up to some number of messages, and of those with one message more. */
    private List<String> lines() {
        List<String> lines = new ArrayList<>();
        List<Level> complete = levels.stream().filter(Level::isComplete).filter(level -> level.runs() > 0)
                .toList();
        if (!complete.isEmpty()) {
            lines.add((isEverything() ? "every run that a lost or late message can make: "
                    : upTo(complete.getLast().messages())) + count(complete));
        }
        Level last = levels.getLast();
        counterexample.ifPresent(found -> lines.add(
                with(last.messages()) + (last.messages() == 0 ? "" : "one is ") + found.reason()));
        if (!last.isComplete() && counterexample.isEmpty()) {
            lines.add(with(last.messages()) + "stopped after " + count(List.of(last)));
        }
        return lines;
    }

    private static String upTo(int messages) {
        return messages == 0 ? with(0) : "every run with at most %s lost or late: ".formatted(
                Nouns.count(messages, "message"));
    }

    private static String with(int messages) {
        return messages == 0 ? "the run without lost or late messages: "
                : "runs with " + Nouns.count(messages, "message") + " lost or late: ";
    }

    /** Such as {@code 7,381 runs, all valid}. */
    private static String count(List<Level> levels) {
        long runs = levels.stream().mapToLong(Level::runs).sum();
        long undecided = levels.stream().mapToLong(Level::undecided).sum();
        String verdict = undecided == 0 ? runs == 1 ? "valid" : "all valid"
                : "%,d valid, %,d without a verdict".formatted(runs - undecided, undecided);
        return Nouns.count(runs, "run") + ", " + verdict;
    }

    public String lastWord() {
        return isEmpty()
                ? "? Nothing was tried: nodes send messages only during the final operations, when none may be lost or "
                        + "late.\nTo try these, delete \":final?\" in the scenario."
                : Summary.lastWord(ending());
    }
}
