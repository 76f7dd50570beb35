/**
 * The web pages: the {@link Report} of one run, and the list of all runs that {@code maelstrom serve} shows. Their
 * scripts and styles are in {@code page}, and {@link PageTemplate} bundles them.
 */
package bench.report.html;
