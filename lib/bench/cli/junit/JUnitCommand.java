package bench.cli.junit;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.io.TemporaryFolder;
import bench.check.Status;
import bench.cli.DebugLauncher;
import bench.cli.Subcommand;
import bench.node.jvm.Script;
import bench.program.java.TestScript;
import bench.testkit.ReportOnFailure;
import org.junit.jupiter.api.extension.Extension;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code maelstrom junit}: compiles a script with JUnit tests, and runs them in this JVM. */
@Command(
        name = "junit",
        description = {"Runs your own JUnit tests of a node in the simulator.", "lib/docs/junit.md has an example."})
public final class JUnitCommand extends Subcommand {

    @Parameters(paramLabel = "FILE", description = "A script with tests, such as BroadcastTest.java.")
    private Path script;

    @Option(names = "--debug", description = "Waits for a debugger. Breakpoints work in the test and in the node.")
    private boolean debug;

    @Override
    public Integer call() throws IOException, InterruptedException {
        boolean isJavaFile = script.toString().endsWith(".java") && Files.isRegularFile(script);
        require(isJavaFile, context().shown(script) + ": there is no such .java file");
        if (debug && !context().isDebugged()) {
            return new DebugLauncher(context()).run(typed().startingWith("junit"), script);
        }

        OutcomePrinter printer;
        try (TemporaryFolder classes = TemporaryFolder.create("junit-")) {
            List<Path> classpath = TestScript.compile(context(), script, classes.path());
            try (URLClassLoader loader = loaderWithAssertions(classpath)) {
                printer = new OutcomePrinter(context().out(), classes.path());
                runTests(classes.path(), loader, printer);
            }
        }

        require(printer.hasOutcomes(), context().shown(script) + ": there is no method with @Test");
        printer.printTotals();
        Status verdict = printer.hasFailures() ? Status.INVALID : Status.VALID;
        return verdict.status();
    }

    /** Returns a class loader for the user's tests, with Java's {@code assert} statements enabled. */
    private static URLClassLoader loaderWithAssertions(List<Path> classpath) {
        URL[] urls = classpath.stream().map(Script::url).toArray(URL[]::new);
        URLClassLoader loader = new URLClassLoader(urls, JUnitCommand.class.getClassLoader());
        loader.setDefaultAssertionStatus(true);
        return loader;
    }

    /** Runs all tests in a folder of compiled classes. */
    private static void runTests(Path classes, ClassLoader loader, OutcomePrinter printer) throws IOException {
        registerReportOnFailure(classes);

        // JUnit finds tests and extensions through the context class loader.
        Thread thread = Thread.currentThread();
        ClassLoader previousLoader = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            LauncherFactory.create().execute(allTestsIn(classes), printer);
        } finally {
            thread.setContextClassLoader(previousLoader);
        }
    }

    /** Declares {@link ReportOnFailure} as a service, so that JUnit adds the trace and the report to each failure. */
    private static void registerReportOnFailure(Path classes) throws IOException {
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve(Extension.class.getName()), ReportOnFailure.class.getName());
    }

    private static LauncherDiscoveryRequest allTestsIn(Path classes) {
        return LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClasspathRoots(Set.of(classes)))
                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                .build();
    }
}
