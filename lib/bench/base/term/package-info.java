/** Output for a terminal: colours, wrapping, progress lines, and escaping of what nodes print. */
package bench.base.term;
