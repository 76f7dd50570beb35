/**
 * What happened in a run. A {@link History} has the clients' operations, as in Jepsen. A {@link Journal} receives every
 * {@link Event}, messages and logs included. Uses only {@code base} and {@code finding}.
 */
package bench.history;
