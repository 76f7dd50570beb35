/**
 * The index of a run, which explanations, the profile and the web page query in place of the journal. Start with
 * {@link RunIndex}.
 *
 * <ul>
 *   <li>An event's <em>position</em> is its number in the journal, from 0. It orders events that have the same time.
 *   <li>A message's <em>id</em> is its number in the network, which is not its {@code msg_id}.
 *   <li>A <em>server</em> is a node or a service, such as {@code lin-kv}.
 *   <li>A body's <em>payload</em> is everything but its {@code type}, {@code msg_id} and {@code in_reply_to}.
 * </ul>
 */
package bench.report.index;
