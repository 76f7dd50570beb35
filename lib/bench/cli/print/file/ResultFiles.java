package bench.cli.print.file;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.shell.Arguments;
import bench.check.Status;
import bench.verify.TestResult;

/**
 * The files of {@code --json} and {@code --junit} of one command, from its start to its end.
 *
 * <p>A script must never take an earlier pass for the result of this command, however the command ends. After {@code
 * kill -9}, nothing can be written. So an earlier result is <i>withdrawn</i> as soon as its file is named: it is
 * replaced by the result of a test that has not ended. The test's verdict, an error or a signal replaces that in turn.
 *
 * <p>The fields are volatile, because a signal and {@code --watch} write the files on threads of their own.
 */
public final class ResultFiles {

    private static final String NOT_ENDED = "The test has no result: it is still running, or it was killed.";
    private static final String INTERRUPTED = "The test was interrupted before it had a verdict.";

    private final Context context;

    private volatile Optional<JUnitFile> junit = Optional.empty();
    private volatile Optional<JsonFile> json = Optional.empty();

    // The names in a result without a verdict. These defaults serve a command that is refused before it has a test.
    private volatile String test = "command line";
    private volatile String program = "maelstrom";

    public ResultFiles(Context context) {
        this.context = context;
    }

    /** Withdraws the results in the files that a command line names. The command line need not be valid. */
    public void withdrawResultsNamedIn(Arguments commandLine) {
        adoptAndWithdraw(pathAfter("--junit", commandLine), pathAfter("--json", commandLine));
    }

    private Optional<Path> pathAfter(String option, Arguments commandLine) {
        try {
            return commandLine.value(option).map(context::resolve);
        } catch (InvalidPathException _) {
            return Optional.empty(); // the parser of the command line refuses it
        }
    }

    /** Sets the names of the test and its program, for a result without a verdict. */
    public void identify(String testName, String programName) {
        test = testName;
        program = programName;
    }

    /**
     * Chooses the files, and withdraws their earlier results. Call this before the test.
     *
     * @throws UsageException if a file may not be written; see {@link OutputFile#check}
     */
    public void open(Optional<Path> junitPath, Optional<Path> jsonPath) {
        adoptAndWithdraw(junitPath, jsonPath); // first, so that the refusal of one file leaves no pass in the other

        Optional<JUnitFile> checkedJunit = junitPath.map(JUnitFile::checked);
        Optional<JsonFile> checkedJson = jsonPath.map(JsonFile::checked);
        if (checkedJunit.isPresent() && checkedJson.isPresent()) {
            boolean collide = checkedJunit.get().file().collidesWith(checkedJson.get().file());
            require(!collide, "--json", jsonPath.get(), "It is also the file of --junit");
        }
        adopt(checkedJunit, checkedJson);
    }

    /** Takes over those of the files that hold an earlier result, and withdraws it. It refuses no file. */
    private void adoptAndWithdraw(Optional<Path> junitPath, Optional<Path> jsonPath) {
        adopt(
                junitPath.flatMap(path -> ifReplaceable(path, JUnitFile::checked)),
                jsonPath.flatMap(path -> ifReplaceable(path, JsonFile::checked)));
        withdraw();
    }

    private void adopt(Optional<JUnitFile> newJunit, Optional<JsonFile> newJson) {
        junit = newJunit.isPresent() ? newJunit : junit;
        json = newJson.isPresent() ? newJson : json;
    }

    /** Returns the writer for a file, if the file has content that the writer may replace. */
    private static <T> Optional<T> ifReplaceable(Path path, Function<Path, T> checkedWriter) {
        try {
            boolean hasContent = Files.isRegularFile(path) && path.toFile().length() > 0;
            return hasContent ? Optional.of(checkedWriter.apply(path)) : Optional.empty();
        } catch (UsageException _) {
            return Optional.empty();
        }
    }

    /** Replaces the results that the files hold by that of a test that has not ended. */
    public void withdraw() {
        write(() -> List.of(withoutVerdict(Status.BROKEN, NOT_ENDED)), OutputFile::hasContent);
    }

    /** Writes the results of tests. Only a JUnit file can hold more than one. */
    public void publish(List<TestResult> results) {
        write(() -> results, _ -> true);
    }

    /** Writes the error that has ended the command, so that a CI pipeline can show it. */
    public void publishError(Status status, String message) {
        write(() -> List.of(withoutVerdict(status, message)), _ -> true);
    }

    /**
     * Writes what a signal such as Ctrl-C has left of a test. A pipe is skipped: the signal may have ended its reader,
     * and opening the pipe would then keep the bench from ending.
     *
     * @param failure empty if no run had failed yet
     */
    public void publishOnSignal(Optional<TestResult> failure) {
        TestResult result = failure.orElseGet(() -> withoutVerdict(Status.BROKEN, INTERRUPTED));
        write(() -> List.of(result), file -> !file.mayBlock());
    }

    /** Writes the tests that had ended before a signal, and then an error that stands for the remaining tests. */
    public void publishEndedTestsOnSignal(List<TestResult> ended) {
        List<TestResult> results = new ArrayList<>(ended);
        results.add(withoutVerdict(Status.BROKEN, INTERRUPTED));
        write(() -> results, file -> !file.mayBlock());
    }

    private TestResult withoutVerdict(Status status, String reason) {
        return TestResult.unfinished(test, program, status, reason, Duration.ZERO);
    }

    /** @param results is a supplier, so that a command without such files does not load the texts of findings */
    private void write(Supplier<List<TestResult>> results, Predicate<OutputFile> isChosen) {
        junit.filter(writer -> isChosen.test(writer.file())).ifPresent(writer -> writer.write(results.get(), context));
        json.filter(writer -> isChosen.test(writer.file()))
                .ifPresent(writer -> writer.write(results.get().getFirst(), context));
    }
}
