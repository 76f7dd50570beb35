/**
 * What clients ask, and which checker judges the answers. Each workload is a {@link Workload} with a text file of its
 * messages, and is listed in {@link Workloads}. Uses {@code history}, {@code net} and {@code check}.
 */
package bench.workload;
