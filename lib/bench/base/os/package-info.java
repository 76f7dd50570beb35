/**
 * Processes, signals, and the differences between operating systems. Start every process through {@link Children}, so
 * that it cannot outlive the bench.
 */
package bench.base.os;
