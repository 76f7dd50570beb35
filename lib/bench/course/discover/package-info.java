/**
 * Finds the Maelstrom nodes in somebody's repository, and decides on which levels {@code maelstrom scorecard} tests
 * each of them. Begin at {@link bench.course.discover.SubmissionFinder}.
 *
 * <p>A program whose name has only a workload, such as {@code broadcast.py}, gets the levels of that workload that no
 * other program is named after. If that gives it the single-node level but not the next one, it gets no later level
 * either. If several programs in one language compete for a level, the one nearest to the top folder is tested, and a
 * note names the others.
 *
 * <p>A copy that has kept its old name, such as {@code kafka/target/debug/echo}, gets the levels of its folder if it
 * answers their requests.
 *
 * <p>If the names do not say what a program is for, as with a single {@code main.go}, the scorecard starts it, sends it
 * {@code init} and a request of each workload, and tests it on the workloads that it answers. If it answers none, but
 * its code has the replies of just one workload, it is tested on that. The scorecard starts only programs whose code
 * mentions Maelstrom's protocol, and no shell scripts.
 *
 * <p>A program that chooses its workload by an argument, such as {@code node broadcast} or {@code main.py -w echo}, is
 * tested with each argument that works. The scorecard tries the names of workloads and levels that occur in the
 * program's main file or its usage message. If a program needs anything else, a note lists it.
 *
 * <p>The folder {@code examples} is searched only if there is no solution elsewhere, and {@code lib} only if there is
 * no other program at all. The demos in a copy of upstream Maelstrom make way for the user's nodes.
 *
 * <p>TypeScript runs with {@code deno run --allow-all} in a project with {@code deno.json}, with {@code bun run} in a
 * project with Bun's lock file if Bun is installed, and otherwise with {@code node}.
 *
 * <p>A Python script in a subfolder gets {@code PYTHONPATH} if it imports a module from the top of the repository.
 *
 * <p>A program that exits with an error as it starts is tried in another way, and a note says so. For example, a Python
 * script with relative imports is run with {@code python3 -m}, and a start script that works only on its author's
 * machine makes way for the source. If nothing works, the scorecard shows the program's error once, and its levels do
 * not count as failed.
 *
 * <p>This package is closed: it takes on no further rule for guessing a repository's layout. A user whose programs are
 * not found names them. Change a rule only if it chooses a wrong program, or gives a false reason.
 */
package bench.course.discover;
