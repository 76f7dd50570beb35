/** Command lines as lists of arguments, and their quoting for a POSIX shell. */
package bench.base.shell;
