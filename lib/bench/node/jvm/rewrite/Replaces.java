package bench.node.jvm.rewrite;

import module java.base;

/**
 * Marks a static method that rewritten code calls in place of the JDK's method with the same name and parameters. The
 * receiver of an instance method is the first parameter. {@code Object...} also matches two or more objects.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Replaces {

    /** The classes that have the original method. */
    Class<?>[] value();
}
