/**
 * Checks that follow a run while it goes on, because they need more than its history: the exceptions of handlers, the
 * user's own invariants, and the number of messages so far.
 */
package bench.run.monitor;
