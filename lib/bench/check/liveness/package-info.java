/**
 * Checks that nodes serve their clients. The entry point is {@link bench.check.liveness.LivenessChecker}.
 *
 * <p>Requests are counted for each node and kind; transactions that write and those that only read are two kinds. A
 * node fails if its errors reach 5 plus 10 % of its requests, where silence counts twice. It also fails if 30 or more
 * requests fail over at least 5 s, even lawfully, and these are its last ones or more than 95 % of all, or if it stops
 * answering for 10 s and serves nothing afterwards. In a randomized run, a failed final read counts only if the two
 * reads before it failed too.
 *
 * <p>After a fault of more than 10 s, requests other than final reads are excused for as long as it lasted. Where
 * requests can conflict, the errors 0, 11, 14, 20, 21, 22 and 30 are lawful, and so is any failure in the bursts of a
 * stressed run.
 */
package bench.check.liveness;
