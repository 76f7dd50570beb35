package bench.node.threads.rewrite;

import module java.base;
import bench.node.threads.classpath.JdkCopyNames;

/** Describes classes and methods in the forms that the class-file API and the table of redirects expect. */
final class Descriptors {

    private Descriptors() {}

    /**
     * Returns the name by which {@code redirects.txt} refers to a method or a field, such as
     * {@code java.lang.Thread#join}. A member of a copied JDK class gets the name of the original.
     */
    static String memberName(ClassDesc owner, String member) {
        return JdkCopyNames.originalName(owner) + "#" + member;
    }

    /** Returns the {@link #memberName} of the method that an instruction calls. */
    static String calleeName(InvokeInstruction call) {
        return memberName(call.owner().asSymbol(), call.name().stringValue());
    }

    /**
     * Returns the signature of a JDK method as the operand stack sees it: unless the method is static, its receiver is
     * the first parameter.
     *
     * @param owner the binary name of the method's class
     */
    static MethodTypeDesc operandsOf(String owner, String name, MethodTypeDesc type) {
        Class<?> jdkClass;
        try {
            jdkClass = Class.forName(owner, /* initialize= */ false, /* loader= */ null);
        } catch (ClassNotFoundException e) {
            return type; // a library may have code for other versions of the JDK
        }
        boolean isStatic =
                Stream.of(jdkClass.getDeclaredMethods())
                        .anyMatch(method -> method.getName().equals(name) && Modifier.isStatic(method.getModifiers()));
        return isStatic ? type : type.insertParameterTypes(0, ClassDesc.of(owner));
    }
}
