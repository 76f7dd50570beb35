package bench.engine.sim;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;
import bench.node.LaunchSpec;
import bench.program.java.JavaCommand;

/** What a {@link JavaStandIn} has found out about a shell script. */
public sealed interface StartScript {

    /**
     * Its nodes can share the bench's JVM.
     *
     * @param java         the file that the script would start; empty if there is none
     * @param whyNoStart   present if that Java is missing, or too old for the program
     * @param redirectsLog whether Java's stderr is not that of the script
     */
    record OnlyJava(
            LaunchSpec launch,
            JavaCommand command,
            Optional<Path> java,
            Optional<String> whyNoStart,
            boolean redirectsLog)
            implements StartScript {

        /** How a test in the bench's JVM differs from a start of the script. */
        public List<Finding> findings() {
            List<Finding> found = new ArrayList<>();
            whyNoStart.ifPresent(why -> found.add(Finding.of(Code.SCRIPT_CANNOT_START).with("reason", why)));
            if (redirectsLog) {
                found.add(Finding.of(Code.LOG_NOT_REDIRECTED));
            }
            return found;
        }
    }

    /** @param reason a sentence without its full stop */
    record RunsForEachNode(String reason, boolean mentionsJava) implements StartScript {}
}
