/** Command lines as lists of arguments, and how a POSIX shell splits a line into them. */
package bench.base.shell;
