/**
 * Fault injection. {@link Faults} begins and ends each kind of fault, and is the place to add one. {@link Fates} draws
 * what happens to each message.
 */
package bench.net.nemesis;
