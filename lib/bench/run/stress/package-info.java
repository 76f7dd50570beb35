/** What {@code --stress} does to a run. {@link Stress} lists the hooks. */
package bench.run.stress;
