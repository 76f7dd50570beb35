package bench.node.jvm.rewrite;

import module java.base;

/**
 * Marks a static method that rewritten code calls in place of the JDK's method with the same name and parameters.
 *
 * <p>To replace an instance method, take its receiver as the first parameter: {@code threadId(Thread thread)} replaces
 * {@code thread.threadId()}. A method that takes {@code Object...} also replaces the overloads that take two or more
 * objects, such as {@code Set.of(a, b)}. The marked method's class must be listed in {@code Redirects}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Replaces {

    /** The classes of the JDK whose method is replaced. */
    Class<?>[] value();
}
