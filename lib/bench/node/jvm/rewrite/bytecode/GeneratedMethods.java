package bench.node.jvm.rewrite.bytecode;

import module java.base;
import java.lang.classfile.Attributes;

/**
 * Recognizes the methods that a Java or Scala compiler has generated, such as the accessors of a record.
 *
 * <p>Such a method has the line number of a declaration, so reporting its lines would point the user to a line that
 * does nothing.
 */
final class GeneratedMethods {

    /**
     * Matches the names that javac and scalac give the body of a lambda, such as {@code lambda$main$0} and
     * {@code $anonfun$main$1}. Scala's methods that end in {@code $adapted} only box the arguments of a lambda.
     */
    private static final Pattern LAMBDA_BODY = Pattern.compile("(lambda|\\$anonfun)\\$.*(?<!\\$adapted)");

    /** The methods that every record has, apart from its accessors. */
    private static final Set<String> RECORD_METHODS = Set.of(ConstantDescs.INIT_NAME, "equals", "hashCode", "toString");

    private GeneratedMethods() {}

    /** Whether the compiler has generated a method. The static initializer counts as generated; a lambda does not. */
    static boolean isGenerated(ClassModel type, MethodModel method) {
        String name = method.methodName().stringValue();
        if (name.equals(ConstantDescs.CLASS_INIT_NAME) || method.flags().has(AccessFlag.SYNTHETIC)) {
            return !LAMBDA_BODY.matcher(name).matches();
        }
        if (isScalaAccessor(type, method)) {
            return true;
        }
        // No flag marks the implicit members of a record, but they have only one line number.
        return mayBeImplicitInRecord(type, name) && countLineNumbers(method) <= 1;
    }

    /** Whether a method is the getter {@code x} or the setter {@code x_$eq} of a Scala field {@code x}. */
    private static boolean isScalaAccessor(ClassModel type, MethodModel method) {
        Optional<SourceFileAttribute> source = type.findAttribute(Attributes.sourceFile());
        boolean isScala = source.isPresent() && source.get().sourceFile().stringValue().endsWith(".scala");
        if (!isScala) {
            return false;
        }
        String name = method.methodName().stringValue();
        String suffix = method.methodTypeSymbol().parameterCount() == 0 ? "" : "_$eq";
        return type.fields().stream().anyMatch(field -> name.equals(field.fieldName().stringValue() + suffix));
    }

    /** Whether the class is a record, and has a method of this name even if its author has not written one. */
    private static boolean mayBeImplicitInRecord(ClassModel type, String name) {
        Optional<RecordAttribute> record = type.findAttribute(Attributes.record());
        if (record.isEmpty()) {
            return false;
        }
        return RECORD_METHODS.contains(name)
                || record.get().components().stream().anyMatch(component -> component.name().equalsString(name));
    }

    private static long countLineNumbers(MethodModel method) {
        return method.code().stream().flatMap(CodeModel::elementStream).filter(LineNumber.class::isInstance).count();
    }
}
