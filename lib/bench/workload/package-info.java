/**
 * What clients ask, and which checkers examine the replies. Each workload is a {@link Workload} with a text file that
 * describes its messages, and is listed in {@link Workloads}. Builds on {@code history}, {@code net} and {@code check}.
 */
package bench.workload;
