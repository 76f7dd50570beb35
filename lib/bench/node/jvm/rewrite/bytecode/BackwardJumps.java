package bench.node.jvm.rewrite.bytecode;

import module java.base;
import java.lang.classfile.Instruction;

/**
 * Finds the loops in a method's bytecode. A loop ends in a backward jump: a branch to a label that comes earlier in the
 * code. The source line of that label is the <i>head</i> of the loop.
 *
 * <p>The caller passes each element of the code to {@link #visit}, in order.
 */
final class BackwardJumps {

    /** The source line of each label that has been visited. */
    private final Map<Label, Integer> lineOfLabel = new HashMap<>();

    /** The labels since the last instruction. Their line is not known yet, as a line number may follow a label. */
    private final List<Label> labelsOfNextInstruction = new ArrayList<>();

    private int currentLine;

    /** Returns the source lines of the heads of all loops in a method. */
    static Set<Integer> loopHeads(CodeAttribute code) {
        BackwardJumps jumps = new BackwardJumps();
        Set<Integer> heads = new HashSet<>();
        for (CodeElement element : code) {
            jumps.visit(element);
            if (element instanceof BranchInstruction jump && jumps.isBackward(jump)) {
                heads.add(jumps.targetLine(jump));
            }
        }
        return heads;
    }

    void visit(CodeElement element) {
        if (element instanceof LabelTarget target) {
            labelsOfNextInstruction.add(target.label());
        } else if (element instanceof LineNumber number) {
            currentLine = number.line();
        } else if (element instanceof Instruction) {
            for (Label label : labelsOfNextInstruction) {
                lineOfLabel.put(label, currentLine);
            }
            labelsOfNextInstruction.clear();
        }
    }

    /** Whether the jump that was just visited goes backward. */
    boolean isBackward(BranchInstruction jump) {
        return lineOfLabel.containsKey(jump.target());
    }

    /** Returns the source line to which a backward jump leads. */
    int targetLine(BranchInstruction jump) {
        return lineOfLabel.get(jump.target());
    }
}
