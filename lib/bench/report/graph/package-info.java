/**
 * Links the messages of a run: what caused each, what it answers, and whether it arrived. Traces, profiles and source
 * lines all read these links from one {@link MessageGraph}.
 */
package bench.report.graph;
