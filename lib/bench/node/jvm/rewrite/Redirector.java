package bench.node.jvm.rewrite;

import module java.base;

/** Decides what rewritten code calls and creates in place of the JDK's methods and classes. */
public interface Redirector {

    /** Time, randomness, the order of immutable collections, system properties, and loggers. */
    Redirector OF_MACHINE = new Redirector() {};

    /** The instructions that replace a call. They have the same effect on the operand stack, and no branches. */
    default Optional<Consumer<CodeBuilder>> find(ClassDesc owner, String name, MethodTypeDesc type) {
        return Redirects.find(owner, name, type);
    }

    /** The instructions that come before a call which is not replaced. They may exchange its operands. */
    default Optional<Consumer<CodeBuilder>> guard(ClassDesc owner, String name, MethodTypeDesc type) {
        return Optional.empty();
    }

    /** The instructions that come first when a method reference makes this call. They leave the operands alone. */
    default Optional<Consumer<CodeBuilder>> beforeReferenced(ClassDesc owner, String name, MethodTypeDesc type) {
        return Optional.empty();
    }

    /** The class that is created or extended in place of this one; usually the same. */
    default ClassDesc instantiated(ClassDesc type) {
        return Redirects.instantiated(type);
    }
}
