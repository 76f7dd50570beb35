/** Finds the programs in a user's repository, and the files that a program is made of. */
package bench.program.discover;
