/** Each {@link Rule} by which runs can differ, and the {@link SimVersion} that has introduced it. */
package bench.rules;
