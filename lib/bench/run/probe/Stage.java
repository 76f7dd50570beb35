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
            int position = rest.calls().indexOf(probe);
            List<Plan.Call> callsBefore = rest.calls().subList(0, position);
            List<Plan.Call> callsAfter = rest.calls().subList(position + 1, rest.calls().size());
            Map<Boolean, List<Plan.FaultChange>> faultsByIsBefore =
                    rest.faults().stream().collect(Collectors.partitioningBy(fault -> fault.nanos() <= probe.nanos()));

            stages.add(
                    new Stage(rest.withCalls(callsBefore).withFaults(faultsByIsBefore.get(true)), Optional.of(probe)));
            // Message faults have no time, so the first stage has them all.
            rest = rest.withCalls(callsAfter).withFaults(faultsByIsBefore.get(false)).withMishaps(List.of());
        }
        stages.add(new Stage(rest, Optional.empty()));
        return stages;
    }

    /** Returns this stage, moved as a whole if it would begin before this time. Its steps keep their distances. */
    public Stage notBefore(long nanos) {
        Plan whole = steps.withCalls(Stream.concat(steps.calls().stream(), probe.stream()).toList());
        long delayNanos = Math.max(0, nanos - whole.beginNanos());
        Plan delayed = steps.retimed(time -> time + delayNanos);
        return new Stage(delayed, probe.map(call -> call.at(call.nanos() + delayNanos)));
    }
}
