/**
 * The passes that change a class as it is loaded. {@link ClassRewriter} applies them. They make the class call the
 * substitutes, hooks and probes of the parent package.
 */
package bench.node.jvm.rewrite.bytecode;
