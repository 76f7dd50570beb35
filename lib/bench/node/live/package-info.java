/** A node as a process in real time. */
package bench.node.live;
