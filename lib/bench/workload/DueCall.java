package bench.workload;

import bench.workload.generator.Invocation;

/** An operation that a client invokes next, but not before this time of the run. */
public record DueCall(Invocation invocation, long nanos) {}
