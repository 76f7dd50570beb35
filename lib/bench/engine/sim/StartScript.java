package bench.engine.sim;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;
import bench.node.LaunchSpec;
import bench.program.java.JavaCommand;

/**
 * What is known about a shell script that starts a node: either the script does nothing but start Java, or it must run
 * for each node. {@link JavaStandIn} finds that out.
 */
public sealed interface StartScript {

    /**
     * A script that only starts Java. The bench can skip such a script, and run its nodes in-process.
     *
     * @param launch       how to run the script itself
     * @param command      what the script passes to Java
     * @param java         the java executable that the script would start; empty if there is none
     * @param whyNoStart   present if that Java is missing, or too old for the program
     * @param redirectsLog whether the script redirects Java's stderr, for example into a file
     */
    record OnlyJava(
            LaunchSpec launch,
            JavaCommand command,
            Optional<Path> java,
            Optional<String> whyNoStart,
            boolean redirectsLog)
            implements StartScript {

        /** Returns a finding for each way in which an in-process test differs from running the script. */
        public List<Finding> findings() {
            List<Finding> findings = new ArrayList<>();
            if (whyNoStart.isPresent()) {
                findings.add(Finding.of(Code.SCRIPT_CANNOT_START).with("reason", whyNoStart.get()));
            }
            if (redirectsLog) {
                findings.add(Finding.of(Code.LOG_NOT_REDIRECTED));
            }
            return findings;
        }
    }

    /**
     * A script that the bench cannot skip, so that each node is a separate process.
     *
     * @param reason       why it cannot be skipped: a sentence without its full stop
     * @param mentionsJava whether the script seems to start Java. Only then could its nodes ever run in-process
     */
    record RunsForEachNode(String reason, boolean mentionsJava) implements StartScript {

        /** Returns the result for a script with a problem in the line that starts Java. */
        static RunsForEachNode atJavaLine(String line, String problem) {
            return new RunsForEachNode(line + " " + problem, true);
        }
    }
}
