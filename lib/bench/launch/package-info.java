/**
 * Builds the bench, and chooses the options of its JVMs. The shell scripts in {@code lib/bin} only find a JDK, and
 * leave the rest to {@link Launcher}.
 *
 * <p>In a new clone, Java runs {@code Launcher} from its source, before any library has been downloaded. So this
 * package uses no library, and each class that it uses from another package makes that first start slower.
 */
package bench.launch;
