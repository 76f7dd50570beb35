package bench.cli.watch;

import module java.base;
import bench.cli.print.Block.Extent;
import bench.cli.print.Page;
import bench.cli.print.ResultPage;
import bench.report.explain.Explanations;
import bench.verify.TestResult;
import tools.jackson.databind.json.JsonMapper;

/** A test of a watch session that has ended, with all that there is to show of it. */
public record FinishedTest(TestResult result, ResultPage page) {

    /** The form in which a worker process sends the test. A result has its own way to be read from JSON. */
    private record Sent(String result, ResultPage page) {}

    public String toJson() {
        return JsonMapper.shared().writeValueAsString(new Sent(result.toJson(), page));
    }

    static FinishedTest fromJson(String json) {
        Sent sent = JsonMapper.shared().readValue(json, Sent.class);
        return new FinishedTest(TestResult.fromJson(sent.result), sent.page);
    }

    /**
     * Returns the explanation of a failure with every step of its trace, or else the warnings of a pass.
     *
     * @param test empty if no test has ended yet
     */
    static Page allSteps(Optional<FinishedTest> test) {
        if (test.isEmpty() || test.get().result.findings().problems().isEmpty()) {
            return Page.builder().line("There is no failure to show.").build();
        }
        Explanations findings = test.get().result.findings();
        if (findings.errors().isEmpty()) {
            return Page.builder().problems(findings, Extent.UNABRIDGED).build();
        }
        return test.get().page.explanation().unabridged();
    }
}
