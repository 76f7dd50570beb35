/** Finds data races in Go nodes. {@link RaceSearch} runs a race build, and {@link RaceLog} reads its reports. */
package bench.search.races;
