/**
 * Shrinks a failing run to a small scenario that shows the same bug. Begin with {@link CounterexampleSearch}.
 *
 * <p>These terms are used throughout the package:
 *
 * <ul>
 * <li>A <i>scenario</i> is a test with a plan, which lists all of its calls and faults. A <i>call</i> is a client's
 *     operation in that plan, and is given by its index there.
 * <li>A <i>candidate</i> is a smaller scenario that is tried in the hope that it still fails.
 * <li>A scenario is <i>fair</i> if a correct node passes it.
 * <li>The <i>proof</i> of a failure is the set of calls that a checker cites for it.
 * <li>A <i>quiet run</i> sends one request at a time, without faults, and retries after a stale read or a refusal.
 * <li>A <i>message fault</i> is the loss, duplication or delay of a single message. A stored scenario identifies the
 *     message by its number on its link ({@code Plan.mishaps}). Numbers shift when calls are left out, so a candidate
 *     identifies the message by its fingerprint, which says what caused it ({@code Plan.causalMishaps}).
 * </ul>
 */
package bench.search.shrink;
