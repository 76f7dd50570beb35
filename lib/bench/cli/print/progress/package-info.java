/**
 * Shows what the bench is doing while a command runs. {@link TestMonitor} turns the events of a test into {@link
 * TestUpdate}s, which an {@link UpdatePrinter} prints on a console, and {@code watch} shows on its screen.
 */
package bench.cli.print.progress;
