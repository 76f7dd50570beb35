package bench.cli.course;

import module java.base;
import bench.base.Context;
import bench.base.shell.Arguments;
import bench.base.term.Pager;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.cli.print.Page;
import bench.course.Catalogue;
import bench.course.Lesson;
import bench.course.Progress;
import bench.course.ProgressFiles;
import bench.run.result.Figures;
import bench.verify.TestResult;

/** The levels: what each asks, hints for it, and which of them the scripts of this folder have passed. */
public final class Levels {

    /** Below the title of a level. */
    private static final int INDENT = 6;

    private final TerminalStream out;
    private final InputStream in;
    private final Path here;
    private final Progress progress;

    public Levels(Context context) {
        this.out = context.out();
        this.in = context.in();
        this.here = context.absoluteFolder();
        this.progress = progress(context).read();
    }

    /** The progress of the working directory, whose problems are printed as notes. */
    public static ProgressFiles progress(Context context) {
        return new ProgressFiles(context.folder(), note -> Page.builder().note(note).print(context.out()));
    }

    /** All of them, in at most 100 columns. Those who have finished fly.io's are done, whatever comes after. */
    public void print() {
        List<Catalogue.Challenge> all = Catalogue.levels();
        List<Catalogue.Challenge> flyIos = Catalogue.challenges();
        for (Catalogue.Challenge challenge : all) {
            if (all.indexOf(challenge) == flyIos.size()) {
                out.println("\nFly.io's challenges end here. These levels go further:");
            }
            Lesson lesson = Lesson.of(challenge.level());
            Progress.Pass pass = progress.passed().get(challenge.level());
            String line = out.fitted("%s %-3s %-30s %s".formatted(sign(pass), challenge.level(),
                    lesson.title(), lesson.asks()), INDENT);
            out.println(pass == null ? line : styled(pass, line));
            if (pass != null) {
                out.println("      " + describe(pass));
            }
        }
        long passed = passed(flyIos);
        long beyond = passed(all) - passed;
        Optional<String> next = all.stream().map(Catalogue.Challenge::level)
                .filter(level -> !progress.passed().containsKey(level)).findFirst();
        out.printf("%n%d of %d levels passed in this folder%s.%s%s%n", passed, flyIos.size(),
                beyond == 0 ? "" : ", and " + beyond + " beyond", passed < flyIos.size() ? "" : " Well done.",
                next.map(level -> " Next: maelstrom challenge " + level).orElse(""));
    }

    private long passed(List<Catalogue.Challenge> levels) {
        return levels.stream().filter(each -> progress.passed().containsKey(each.level())).count();
    }

    /** One of them: what it asks, the official test, and how to go about it. */
    public void print(Catalogue.Challenge challenge) {
        Lesson lesson = Lesson.of(challenge.level());
        List<String> lines = new ArrayList<>(List.of(lesson.heading()));
        Progress.Pass pass = progress.passed().get(challenge.level());
        if (pass != null) {
            lines.add(sign(pass) + " " + describe(pass));
        }
        lines.add("\n" + lesson.statement());
        String script = challenge.baseName() + ".java";
        lines.add("\nThe official test: maelstrom test " + String.join(" ",
                new Arguments(challenge.options()).options()));
        if (WorkshopFolder.isMarked(here)) {
            lines.add("Work on it:        maelstrom watch " + challenge.level());
        } else {
            lines.add("Start a script:    maelstrom new my_" + script + " -w " + challenge.workload());
            lines.add("Run the test:      maelstrom challenge " + challenge.level() + " my_" + script);
        }
        lines.add("Its messages:      maelstrom help " + challenge.workload());
        lines.add("A hint:            maelstrom hint " + challenge.level());
        Pager.read(String.join("\n", lines), out, in);
    }

    /** Saves how a script did at a level, and after a pass says what to do next. */
    public static void conclude(Context context, String level, Path script, TestResult result) {
        progress(context).update(progress -> progress.withResult(level, context.shown(script), result));
        if (!result.isValid()) {
            return;
        }
        String warnings = result.findings().warning();
        String warning = warnings.isEmpty() ? "" : ", with a warning: " + Printable.text(warnings);
        context.out().println("Level " + level + " is passed" + warning + (warning.endsWith("?") ? " " : ". ")
                + Catalogue.require(level).next()
                        .map(next -> (level.equals(Catalogue.LAST_OF_FLY_IO) ? "It was fly.io's last one. " : "")
                                + "Next: maelstrom challenge " + next.level()).orElse("It was the last one."));
    }

    private static String sign(Progress.Pass pass) {
        return pass == null ? " " : pass.sign();
    }

    private String styled(Progress.Pass pass, String line) {
        return pass.isClean() ? out.good(line) : out.doubtful(line);
    }

    private String describe(Progress.Pass pass) {
        List<String> words = new ArrayList<>(List.of("%s passed on %s (%s)".formatted(
                Path.of(pass.file()).getFileName(), pass.at().substring(0, 10), pass.engine())));
        if (pass.lacksSearch()) {
            words.add("without a search");
        }
        Optional.ofNullable(pass.warning()).ifPresent(warning -> words.add("warning: " + warning));
        if (pass.msgsPerOp() != null && pass.msgsPerOp() > 0) {
            words.add(Figures.digits(pass.msgsPerOp()) + " server messages per operation");
        }
        if (pass.maxMillis() != null && pass.maxMillis() > 0) {
            words.add("median " + Figures.digits(pass.medianMillis()) + " ms, at most "
                    + Figures.digits(pass.maxMillis()) + " ms");
        }
        if (hasChanged(pass)) {
            words.add("the file has changed since");
        }
        return String.join("; ", words);
    }

    private boolean hasChanged(Progress.Pass pass) {
        try {
            return Files.getLastModifiedTime(here.resolve(pass.file())).toInstant()
                    .isAfter(LocalDateTime.parse(pass.at()).plusSeconds(1).atZone(ZoneId.systemDefault()).toInstant());
        } catch (IOException e) {
            return false; // the file is gone; the pass remains
        }
    }
}
