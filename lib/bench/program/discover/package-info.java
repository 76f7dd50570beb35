/**
 * Finds the programs in a user's repository, and the files that a program is made of.
 *
 * <p>This package is closed: it takes on no further rule for guessing a repository's layout. A user whose program is
 * not found names it with {@code --bin}. Change a rule only if it chooses a wrong program, or gives a false reason.
 */
package bench.program.discover;
