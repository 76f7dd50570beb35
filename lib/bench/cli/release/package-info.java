/**
 * The commands that prepare files for later use: {@code build} makes an executable of a script, {@code package} packs
 * the bench into an archive, and {@code prefetch} fills the cache for working offline.
 */
package bench.cli.release;
