package bench.node.jvm.rewrite.bytecode;

import module java.base;

/**
 * Decides what rewritten code calls and instantiates in place of the JDK's methods and classes.
 *
 * <p>A call is described by the class that it names, the method's name, and the method's type. The answer is a function
 * that emits instructions, or empty to leave the call alone. The instructions must not branch, because the method keeps
 * its stack maps. The defaults suit a script; a program with simulated threads needs more.
 */
public interface Redirector {

    /** Redirects what a {@code Machine} provides: time, randomness, iteration order, properties, loggers and syncs. */
    Redirector OF_MACHINE = new Redirector() {};

    /** Returns the instructions that replace a call. They have the same effect on the operand stack as the call. */
    default Optional<Consumer<CodeBuilder>> find(ClassDesc owner, String name, MethodTypeDesc type) {
        return Redirects.find(owner, name, type);
    }

    /** Returns the instructions to insert before a call that is not replaced. They may substitute its operands. */
    default Optional<Consumer<CodeBuilder>> guard(ClassDesc owner, String name, MethodTypeDesc type) {
        return Optional.empty();
    }

    /**
     * Returns the instructions to insert before a call that is made through a method reference, such as
     * {@code queue::poll}. They leave the operands as they are.
     */
    default Optional<Consumer<CodeBuilder>> beforeReferenced(ClassDesc owner, String name, MethodTypeDesc type) {
        return Optional.empty();
    }

    /** Returns the class that rewritten code instantiates or extends in place of this one; usually the same class. */
    default ClassDesc instantiated(ClassDesc type) {
        return Redirects.instantiated(type);
    }
}
