/**
 * Chooses the operations that clients invoke. A {@link Generator} hands them to free clients, and a workload's {@link
 * Requests} name its generator for each kind of run. Generators that stress one kind of bug belong here, too.
 */
package bench.workload.generator;
