/** The user's terminal: colours, line wrapping, progress lines, single keys, a pager and a full-screen view. */
package bench.base.term;
