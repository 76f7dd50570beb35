/** {@code maelstrom watch} and {@code --watch}: two sessions of one event loop that tests on every save. */
package bench.cli.watch;
