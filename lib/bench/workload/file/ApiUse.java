package bench.workload.file;

import module java.base;
import bench.spec.WorkloadSpec;
import bench.spec.WorkloadSpec.Client;
import java.lang.classfile.Attributes;

/** Finds in the bytecode of a workload which methods of the API it calls, and where. */
final class ApiUse {

    private static final String REQUIRE_TYPE = "(ZLjava/lang/String;Ljava/util/List;)V";
    private static final String SOMETIMES_TYPE = "(ZLjava/lang/String;)V";
    private static final String REQUEST_TYPE =
            MethodType.methodType(Record.class, Client.class).toMethodDescriptorString();

    private final SortedSet<String> situations = new TreeSet<>();
    private final SequencedSet<String> requireLines = new LinkedHashSet<>();
    private boolean callsRequire;
    private boolean callsRequest;
    private boolean callsKey;

    /** @throws WorkloadException if the text of a {@code sometimes} is no constant */
    void add(ClassModel model) {
        // Unlike the instructions, the constant pool also has method references, such as Client::key.
        for (PoolEntry constant : model.constantPool()) {
            if (constant instanceof MemberRefEntry member) {
                callsRequire |= is(member, "require", REQUIRE_TYPE);
                callsRequest |= is(member, "request", REQUEST_TYPE);
                callsKey |= is(member, "key", "()J") && member.owner().matches(ClassDesc.of(Client.class.getName()));
            }
        }
        String file = model.findAttribute(Attributes.sourceFile()).orElseThrow().sourceFile().stringValue();
        model.methods().forEach(method -> method.code().ifPresent(code -> addCalls(file, code)));
    }

    private void addCalls(String file, CodeModel code) {
        int line = 0;
        Instruction previous = null;
        for (CodeElement element : code) {
            if (element instanceof LineNumber number) {
                line = number.line();
            } else if (element instanceof InvokeInstruction call) {
                addCall(call.method(), previous, file + ":" + line);
            }
            if (element instanceof Instruction instruction) {
                previous = instruction;
            }
        }
    }

    /** @param lastArgument the instruction before the call */
    private void addCall(MemberRefEntry method, Instruction lastArgument, String place) {
        if (is(method, "require", REQUIRE_TYPE)) {
            requireLines.add(place);
        } else if (is(method, "sometimes", SOMETIMES_TYPE)) {
            if (!(lastArgument instanceof ConstantInstruction text && text.constantValue() instanceof String what)) {
                throw new WorkloadException(place, "the text of sometimes() must be a constant");
            }
            situations.add(what);
        }
    }

    private static boolean is(MemberRefEntry member, String name, String type) {
        return member.name().equalsString(name) && member.type().equalsString(type);
    }

    /** Returns the texts of all calls of {@link WorkloadSpec#sometimes}. */
    SortedSet<String> situations() {
        return situations;
    }

    /** Returns the places of the calls of {@link WorkloadSpec#require}, such as {@code BankWorkload.java:21}. */
    List<String> requireLines() {
        return List.copyOf(requireLines);
    }

    /** Whether anything calls {@link WorkloadSpec#require}. If nothing does, no check can ever fail. */
    boolean callsRequire() {
        return callsRequire;
    }

    boolean callsRequest() {
        return callsRequest;
    }

    boolean callsKey() {
        return callsKey;
    }
}
