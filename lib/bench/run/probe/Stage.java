package bench.run.probe;

import module java.base;
import bench.run.Plan;

/**
 * The part of a scenario from one probe to the next. Nobody knows in advance how long a probe takes, and nothing may
 * disturb it. So a scenario is replayed stage by stage, and a stage begins only when the probe before it is served.
 *
 * @param steps the faults and the ordinary calls of the stage
 * @param probe the probe that ends the stage; empty for the last stage
 */
public record Stage(Plan steps, Optional<Plan.Call> probe) {

    /** Splits a plan after each probe. A plan without probes is a single stage. */
    public static List<Stage> allOf(Plan plan) {
        List<Stage> stages = new ArrayList<>();
        Plan rest = plan;
        for (Plan.Call probe : plan.probes()) {
            stages.add(new Stage(stepsBefore(probe, rest), Optional.of(probe)));
            rest = stepsAfter(probe, rest);
        }
        stages.add(new Stage(rest, Optional.empty()));
        return stages;
    }

    private static Plan stepsBefore(Plan.Call probe, Plan plan) {
        List<Plan.Call> calls = plan.calls().subList(0, plan.calls().indexOf(probe));
        List<Plan.FaultChange> faults = plan.faults().stream().filter(fault -> fault.nanos() <= probe.nanos()).toList();
        return plan.withCalls(calls).withFaults(faults);
    }

    /** Returns the steps after a probe, without the message faults. Those have no time, so the first stage has them. */
    private static Plan stepsAfter(Plan.Call probe, Plan plan) {
        List<Plan.Call> calls = plan.calls().subList(plan.calls().indexOf(probe) + 1, plan.calls().size());
        List<Plan.FaultChange> faults = plan.faults().stream().filter(fault -> fault.nanos() > probe.nanos()).toList();
        return plan.withCalls(calls).withFaults(faults).withNumberedFaults(List.of());
    }

    /** Returns this stage, delayed if it would begin before this time. The pauses between its steps stay the same. */
    public Stage notBefore(long nanos) {
        Plan stepsAndProbe = steps.withCalls(Stream.concat(steps.calls().stream(), probe.stream()).toList());
        long delayNanos = Math.max(0, nanos - stepsAndProbe.beginNanos().orElse(0));
        Plan delayed = steps.retimed(time -> time + delayNanos);
        return new Stage(delayed, probe.map(call -> call.at(call.nanos() + delayNanos)));
    }
}
