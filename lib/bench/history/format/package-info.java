/** The file formats of histories and journals: EDN, which Jepsen uses, and JSON. */
package bench.history.format;
