package bench.scenario;

import module java.base;
import bench.base.io.LenientText;
import bench.base.shell.Passwords;
import bench.base.text.Printable;
import bench.check.FileOperation;
import bench.check.RequestExpectation;
import bench.net.nemesis.Fates.Mishap;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.run.probe.ProbeConditions;
import bench.workload.generator.Invocation;

/**
 * The parsed text of a {@link Scenario}, whose steps have not yet been checked against a test. The options of that test
 * come from the scenario's own command, and a user may override them. So a caller first parses the file, then works out
 * the options, and finally calls {@link #validate}.
 *
 * @param name     what error messages call the file
 * @param command  the arguments after {@code maelstrom}, without {@code --bin}
 * @param steps    the steps with their lines, in the order of the file
 * @param expected the expected verdict, or "" if the file has none
 */
public record ScenarioFile(
        Object name, String title, List<String> command, SequencedMap<Line, Step> steps, String expected) {

    /** Stands for a client of each node, unless a node has this name. */
    private static final String ALL_NODES = "all";

    /** What one line between the dashes says. */
    sealed interface Step {
        record Operation(Plan.Call call) implements Step {}

        record Fault(Plan.FaultChange change) implements Step {}

        record MessageFault(Mishap mishap) implements Step {}
    }

    record Line(int number, String text) {

        /** Returns the error for a mistake in this line of a file. */
        LenientText.Unreadable mistake(Object file, String reason) {
            String shownText = Printable.brief(Passwords.maskRestOfLine(text));
            return new LenientText.Unreadable(file, number, reason + ": " + shownText);
        }
    }

    /**
     * @param name what error messages call the text
     * @throws LenientText.Unreadable if a line cannot be understood
     */
    public static ScenarioFile parse(Object name, String text) {
        List<String> lines = text.lines().toList(); // some editors end lines with other characters only
        return new ScenarioReader(name).read(lines.size() > 1 ? lines : List.of(text.split("\\R")));
    }

    /** Returns the steps as they are written. Their names may be wrong, and "all" is still the name of one node. */
    public Plan uncheckedPlan() {
        return toPlan(steps.values());
    }

    /**
     * Returns this file as a test with these options reads it. With a workload file, the requests in JSON are that
     * workload's operations, and its check applies. That is not so in a quiet run, or if a line expects a reply.
     */
    public ScenarioFile forTest(TestOptions test) {
        boolean expectsReplies = uncheckedPlan().calls().stream().anyMatch(ScenarioFile::expectsReply);
        if (!test.hasWorkloadFile() || test.isQuietRun() || expectsReplies) {
            return this;
        }
        SequencedMap<Line, Step> converted = new LinkedHashMap<>(steps);
        converted.replaceAll((_, step) -> asFileOperation(step));
        return new ScenarioFile(name, title, command, converted, expected);
    }

    private static boolean expectsReply(Plan.Call call) {
        return isJsonRequest(call) && !RequestExpectation.of(call.invocation().value()).expected().isEmpty();
    }

    private static boolean isJsonRequest(Plan.Call call) {
        return call.invocation().f().equals(RequestExpectation.REQUEST);
    }

    private static Step asFileOperation(Step step) {
        if (!(step instanceof Step.Operation(Plan.Call call)) || !isJsonRequest(call)) {
            return step;
        }
        Map<?, ?> body = (Map<?, ?>) RequestExpectation.of(call.invocation().value()).body();
        FileOperation operation = FileOperation.ofRequest(body);
        Invocation invocation = new Invocation(operation.type(), operation.value(), call.invocation().flags());
        return new Step.Operation(new Plan.Call(call.nanos(), call.node(), call.worker(), invocation));
    }

    /**
     * Returns the scenario for a test with these options.
     *
     * @throws LenientText.Unreadable if a step has a name or a value that the test does not have
     */
    public Scenario validate(TestOptions test) {
        ScenarioValidator validator = new ScenarioValidator(test);
        List<String> nodes = test.settings().nodes();
        SequencedMap<Line, List<Step>> expanded = new LinkedHashMap<>();
        forTest(test).steps.forEach((line, step) -> expanded.put(line, expand(step, nodes)));
        Plan plan = toPlan(expanded.values().stream().flatMap(List::stream).toList());

        checkEach(expanded, validator::check);
        // Whether a probe can be served depends on the faults, so their names must have been checked before.
        checkEach(expanded, step -> requireServable(step, plan, nodes));
        return new Scenario(title, command, plan, expected);
    }

    /** Applies a check to each step, and adds the step's line to the message of an exception. */
    private void checkEach(Map<Line, List<Step>> stepsByLine, Consumer<Step> check) {
        for (Line line : stepsByLine.keySet()) {
            try {
                stepsByLine.get(line).forEach(check);
            } catch (IllegalArgumentException e) {
                throw line.mistake(name, e.getMessage());
            }
        }
    }

    /** Rejects a probe that even a correct cluster may never serve. */
    private static void requireServable(Step step, Plan plan, List<String> nodes) {
        if (step instanceof Step.Operation(Plan.Call call) && call.isProbe()) {
            Optional<String> obstacle = ProbeConditions.describeObstacle(call, plan, nodes);
            if (obstacle.isPresent()) {
                throw new IllegalArgumentException(obstacle.get());
            }
        }
    }

    /** Returns one step for each node in place of an operation of "all", and any other step as it is. */
    private static List<Step> expand(Step step, List<String> nodes) {
        if (!(step instanceof Step.Operation(Plan.Call(long nanos, String node, int worker, var invocation)))) {
            return List.of(step);
        }
        boolean meansAllNodes = node.equalsIgnoreCase(ALL_NODES) && worker == 0 && !nodes.contains(node);
        if (!meansAllNodes) {
            return List.of(step);
        }
        return nodes.stream().<Step>map(each -> new Step.Operation(new Plan.Call(nanos, each, 0, invocation))).toList();
    }

    /** Returns the plan of these steps, sorted by time. */
    private static Plan toPlan(Collection<Step> steps) {
        List<Plan.Call> calls = new ArrayList<>();
        List<Plan.FaultChange> faultChanges = new ArrayList<>();
        List<Mishap> messageFaults = new ArrayList<>();
        for (Step step : steps) {
            switch (step) {
                case Step.Operation(Plan.Call call) -> calls.add(call);
                case Step.Fault(Plan.FaultChange change) -> faultChanges.add(change);
                case Step.MessageFault(Mishap mishap) -> messageFaults.add(mishap);
            }
        }
        calls.sort(Comparator.comparingLong(Plan.Call::nanos));
        faultChanges.sort(Comparator.comparingLong(Plan.FaultChange::nanos));
        return new Plan(calls, faultChanges, messageFaults);
    }
}
