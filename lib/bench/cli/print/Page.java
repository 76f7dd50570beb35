package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.cli.print.Block.Extent;
import bench.cli.print.Block.Tone;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.FindingText;
import bench.report.explain.trace.print.ExplanationLayout;
import bench.report.explain.trace.print.TraceFile;

/**
 * A text for the user, as a list of typed blocks. A page is plain data: a worker process can send it as JSON, and a
 * {@link PagePrinter} can lay it out again whenever the window changes.
 */
public record Page(List<Block> blocks) {

    public static final Page EMPTY = new Page(List.of());

    /** The indent of wrapped lines in a fallback. It is deeper than its own lines, which begin below its first word. */
    private static final int FALLBACK_INDENT = 8;

    public static Builder builder() {
        return new Builder();
    }

    /** Returns this page followed by another. */
    public Page then(Page next) {
        return builder().add(this).add(next).build();
    }

    /** Returns the same page with every step of its traces, and all their source code. */
    public Page unabridged() {
        Builder page = builder();
        for (Block block : blocks) {
            if (block instanceof Block.Problems old) {
                page.add(new Block.Problems(old.ranked(), old.remarks(), Extent.UNABRIDGED));
            } else {
                page.add(block);
            }
        }
        return page.build();
    }

    /** Returns the first explanation of which this page leaves out some steps, or their source code. */
    public Optional<Explanation> abridgedTrace() {
        for (Block block : blocks) {
            if (block instanceof Block.Problems problems && problems.layOutFirst().isAbridged()) {
                return Optional.of(problems.ranked().getFirst());
            }
            if (block instanceof Block.PassingSteps(Explanation pass) && ExplanationLayout.ofPass(pass).isAbridged()) {
                return Optional.of(pass);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the lines that belong below this page. If the page abridges a trace, this writes the whole trace to a
     * file, and names that file above the commands.
     *
     * @param file is a supplier because a run without a trace may have no folder
     */
    public Page footer(Supplier<TraceFile> file, Page commands, Context context) {
        Optional<Explanation> trace = abridgedTrace();
        if (trace.isEmpty() && commands.equals(EMPTY)) {
            return EMPTY;
        }
        Builder footer = builder().gap();
        trace.ifPresent(whole -> footer.verbatim("Trace", file.get().writeAndDescribe(whole, context)));
        return footer.add(commands).build();
    }

    /** Prints this page on a scrolling console. */
    public void print(TerminalStream out) {
        print(out, PagePrinter.Medium.CONSOLE);
    }

    public void print(TerminalStream out, PagePrinter.Medium medium) {
        new PagePrinter(out, medium).print(this);
    }

    /** Collects the blocks of a page, from top to bottom. */
    public static final class Builder {

        private final List<Block> blocks = new ArrayList<>();

        public Builder add(Block block) {
            blocks.add(block);
            return this;
        }

        public Builder add(Page page) {
            blocks.addAll(page.blocks);
            return this;
        }

        public Builder gap() {
            return add(new Block.Gap());
        }

        public Builder line(String text) {
            return line(Tone.PLAIN, text);
        }

        public Builder line(Tone tone, String text) {
            return add(new Block.Line(tone, text, ""));
        }

        public Builder fact(String label, String text) {
            return fact(label, List.of(text));
        }

        public Builder fact(String label, List<String> lines) {
            return add(new Block.Fact(Tone.PLAIN, label, lines));
        }

        public Builder verbatim(String label, Object commandOrPath) {
            return add(new Block.Verbatim(label, commandOrPath.toString()));
        }

        /** Adds a fact that the reader should know before trusting the verdict. */
        public Builder note(String text) {
            return fact("Note", Printable.lines(text));
        }

        /** Adds one line with all that a verdict says nothing about, if there is anything. */
        public Builder unchecked(Explanations findings) {
            List<String> labels = findings.with(Finding.Kind.UNCHECKED).stream().map(Explanation::label).toList();
            return labels.isEmpty() ? this : fact("Unchecked", String.join("; ", labels));
        }

        /** Adds what a workload file has reached in a whole test, and what it has missed. */
        public Builder reach(List<Explanation> findings) {
            for (Explanation found : findings) {
                if (found.finding().is(Code.REACHED)) {
                    fact("Reached", found.title());
                } else {
                    add(new Block.Prose(Tone.DOUBTFUL, "! " + found.title(), /* indent= */ 2));
                }
            }
            return this;
        }

        /** Adds the errors and warnings among these findings, if there are any. */
        public Builder problems(Explanations findings, Extent extent) {
            List<Explanation> problems = findings.problems();
            return problems.isEmpty()
                    ? this
                    : add(new Block.Problems(problems, findings.remarksOnFirstError(), extent));
        }

        /** Adds the fallbacks among these findings. */
        public Builder fallbacks(Explanations findings) {
            findings.with(Finding.Kind.FALLBACK).forEach(this::notice);
            return this;
        }

        /** Adds findings that belong to no single run, and therefore have no trace. */
        public Builder notices(List<Finding> findings) {
            findings.forEach(finding -> notice(FindingText.of(finding)));
            return this;
        }

        private void notice(Explanation explanation) {
            if (explanation.finding().kind() == Finding.Kind.FALLBACK) {
                add(new Block.Prose(Tone.PLAIN, explanation.asNote(), FALLBACK_INDENT));
            } else if (explanation.finding().severity() == Finding.Severity.NOTE) {
                note(explanation.title());
            } else {
                gap().line(explanation.title());
            }
        }

        public Page build() {
            return new Page(List.copyOf(blocks));
        }

        /** Prints the blocks so far on a scrolling console. */
        public void print(TerminalStream out) {
            build().print(out);
        }
    }
}
