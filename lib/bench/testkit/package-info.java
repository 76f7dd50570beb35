/** The API for JUnit tests of one's own node. Begin with {@link bench.testkit.Cluster}. */
package bench.testkit;
