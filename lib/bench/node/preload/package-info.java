/**
 * Runs an unmodified Linux program in virtual time, by loading a library into it with {@code LD_PRELOAD}.
 *
 * <p>That library, {@code virtual_time.c}, is called the shim. It replaces the program's clocks, thread scheduling and
 * random numbers. It lets one thread run at a time. When all threads wait, it tells the simulator when the first one
 * will wake up, and the simulator moves on to the next event. {@link ShimBuild} compiles the shim, and
 * {@link PreloadProcess} talks to it.
 *
 * <p>The simulation has these limits:
 *
 * <ul>
 *   <li>Signals from a node's own timers and threads interrupt its waits as on Linux, and also wake a condition
 *       variable, as POSIX allows. But signals from other processes, such as SIGCHLD, and those from sigqueue arrive in
 *       real time, and do not end a wait.
 *   <li>File locks, System V semaphores, waitpid, connect and a blocked send wait in real time, and no timer interrupts
 *       them.
 *   <li>POSIX message queues and robust mutexes are not simulated, so a node that waits for one may get stuck.
 *   <li>The timestamps of files are real.
 *   <li>In Perl and Lua, the order of hashes and tables depends on the environment variables, so a seed repeats its run
 *       only if these stay the same.
 * </ul>
 */
package bench.node.preload;
