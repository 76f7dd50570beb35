/** {@code --watch}: reruns a test whenever a file is saved. */
package bench.cli.watch;
