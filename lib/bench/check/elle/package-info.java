/**
 * Checks transactions as Jepsen's checker Elle does: it infers which transactions must come before which others, and
 * looks for cycles that the consistency model forbids. Begin with {@link RwRegister} or {@link ListAppend}.
 */
package bench.check.elle;
