/**
 * Checks transactions as Elle does, by finding cycles of dependencies. Begin with {@link RwRegister} or
 * {@link ListAppend}.
 */
package bench.check.elle;
