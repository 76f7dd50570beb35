package bench.report.explain.log;

import module java.base;
import bench.finding.Finding;
import bench.report.explain.Explanation.Sentences;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.trace.Crash;

/** What a run shows about the node that has aborted it, by crashing or by sending too many messages. */
public sealed interface Abort permits CrashExplainer, RunawayExplainer {

    /** Returns the node's failure, with the message and the stack that show it. */
    Finding finding();

    /** Returns when the node threw or exited, if it did. */
    Optional<Crash> crash();

    /** Returns the sentences about the failure, which stand above this excerpt of the finding's stack, if any. */
    Sentences explain(List<SourceExcerpt> code);
}
