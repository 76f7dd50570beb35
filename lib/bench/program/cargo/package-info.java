/** Builds the programs of a Rust project with Cargo. */
package bench.program.cargo;
