package bench.node.jvm.rewrite.bytecode;

import module java.base;

/**
 * The operands of a call, saved in new local variables while bytecode is being emitted.
 *
 * <p>Instructions can only reach the top of the operand stack. So code that is inserted before a call first
 * {@linkplain #popIntoLocals pops} the operands off the stack, then {@linkplain #load loads} the ones that it needs,
 * and finally {@linkplain #loadAll puts them all back} for the call.
 *
 * @param code  receives the emitted instructions
 * @param types the type of each operand, in the order of the call's parameters
 * @param slots the local variable of each operand
 */
public record Operands(CodeBuilder code, List<ClassDesc> types, List<Integer> slots) {

    /** Emits the instructions that move operands of these types from the top of the stack into new local variables. */
    public static Operands popIntoLocals(CodeBuilder code, List<ClassDesc> types) {
        List<Integer> slots = new ArrayList<>();
        for (ClassDesc type : types) {
            slots.add(code.allocateLocal(TypeKind.from(type)));
        }

        Operands operands = new Operands(code, types, List.copyOf(slots));
        for (int index = types.size() - 1; index >= 0; index--) { // The last operand is on top.
            operands.store(index);
        }
        return operands;
    }

    /** Emits the instruction that pushes one operand onto the stack. Returns the code builder, for chaining. */
    public CodeBuilder load(int index) {
        return code.loadLocal(TypeKind.from(types.get(index)), slots.get(index));
    }

    /** Emits the instruction that pops the top of the stack, and makes it the new value of one operand. */
    public void store(int index) {
        code.storeLocal(TypeKind.from(types.get(index)), slots.get(index));
    }

    /** Emits the instructions that push all operands, in their original order. */
    public void loadAll() {
        for (int index = 0; index < types.size(); index++) {
            load(index);
        }
    }
}
