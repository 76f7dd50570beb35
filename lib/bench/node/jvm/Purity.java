package bench.node.jvm;

import module java.base;
import bench.base.io.Paragraph;
import java.lang.classfile.Attributes;
import java.lang.classfile.constantpool.MethodRefEntry;

/**
 * Finds calls of a script that do not work in a simulation as they do in a node's own process, and says what to call
 * instead. They would make two runs of one seed differ, share state between nodes, or wait for time that does not pass.
 */
public final class Purity {

    /**
     * The reasons by class and method, from impure.txt: each paragraph has a reason, and below it the calls. A class
     * alone stands for all its methods; {@code <init>()} has no arguments.
     */
    private static final Map<String, String> REASONS = new HashMap<>();

    static {
        for (Paragraph paragraph : Paragraph.read("bench/node/jvm/impure.txt")) {
            List<String> lines = paragraph.lines();
            lines.stream().skip(1).flatMap(line -> Stream.of(line.split(" ")))
                    .forEach(name -> REASONS.put(name, lines.getFirst()));
        }
    }

    /** Such as {@code poll} of a queue, {@code await} of a latch, {@code get} of a future; not TimeUnit.convert. */
    private static final Pattern TIMED = Pattern.compile("java\\.util\\.concurrent\\.(?!TimeUnit).*long,TimeUnit\\)");

    /** Streams and collections have many classes, and the call may name any of them. */
    private static final Pattern PARALLEL = Pattern.compile(
            "java\\.util\\..*\\.parallel(Stream)?\\(\\)|java\\.util\\.concurrent\\.CompletableFuture\\..*Async\\(.*");

    private final List<String> found = new ArrayList<>();
    private String source;
    private int line;

    private Purity() {
    }

    /** Each such call of a script's own classes, as {@code kafka.java:31: Thread.start is …}. */
    public static List<String> impureCalls(Path jar) {
        Purity purity = new Purity();
        ClassFiles.in(jar).forEach(purity::scan);
        return purity.found;
    }

    /** Whether a library has such calls, or code in another language. */
    static boolean isImpure(Path library) {
        return ClassFiles.any(library, type ->
                type.methods().stream().anyMatch(method -> method.flags().has(AccessFlag.NATIVE))
                || StreamSupport.stream(type.constantPool().spliterator(), false)
                        .anyMatch(entry -> entry instanceof MethodRefEntry call && isImpure(call)));
    }

    private static boolean isImpure(MethodRefEntry call) {
        ClassDesc owner = call.owner().asSymbol();
        return owner.packageName().startsWith("java.")
                && reason(owner, call.name().stringValue(), parameters(call.typeSymbol())) != null;
    }

    private void scan(ClassModel type) {
        source = type.findAttribute(Attributes.sourceFile())
                .map(attribute -> attribute.sourceFile().stringValue()).orElse(type.thisClass().asInternalName());
        type.methods().forEach(method -> method.code().ifPresent(this::scan));
    }

    private void scan(CodeModel code) {
        line = 0;
        for (CodeElement element : code) {
            switch (element) {
                case LineNumber number -> line = number.line();
                case InvokeInstruction call ->
                        check(call.owner().asSymbol(), call.name().stringValue(), parameters(call.typeSymbol()));
                case InvokeDynamicInstruction lambda -> { // Thread::start is not a call, but will become one
                    for (ConstantDesc argument : lambda.bootstrapArgs()) {
                        if (argument instanceof DirectMethodHandleDesc method) {
                            check(method.owner(), method.methodName(), parameters(method.invocationType()));
                        }
                    }
                }
                case FieldInstruction field -> check(field.owner().asSymbol(), field.name().stringValue(), "");
                default -> { }
            }
        }
    }

    /** Such as {@code (TimeZone,Locale)}. */
    private static String parameters(MethodTypeDesc type) {
        String descriptor = type.displayDescriptor();
        return descriptor.substring(0, descriptor.indexOf(')') + 1);
    }

    /** @param parameters empty for a field */
    private void check(ClassDesc owner, String member, String parameters) {
        String reason = owner.packageName().startsWith("java.") ? reason(owner, member, parameters) : null;
        if (reason != null) {
            String name = owner.displayName() + (member.equals("<init>") ? " (new)" : "." + member);
            found.add("%s:%d: %s is %s".formatted(source, line, name, reason));
        }
    }

    /** Why a simulated node should not use this member, or null if it may. */
    private static String reason(ClassDesc owner, String member, String parameters) {
        String name = owner.displayName() + "." + member;
        String call = owner.packageName() + "." + name + parameters;
        if (TIMED.matcher(call).matches()) {
            return REASONS.get("Object.wait");
        }
        if (PARALLEL.matcher(call).matches()) {
            return REASONS.get("Thread.start");
        }
        return REASONS.getOrDefault(name, REASONS.getOrDefault(name + parameters, REASONS.get(owner.displayName())));
    }
}
