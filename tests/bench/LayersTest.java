//DEPS com.tngtech.archunit:archunit:1.5.1

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameEndingWith;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.finding.Finding;
import bench.node.jvm.NodeConsole;
import bench.report.explain.FindingText;
import bench.run.RunRules;
import bench.run.SimVersion;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.scenario.CommandWriter;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which packages may use which. A package uses only those above it, so it can be read and changed by itself. */
@Tag("slow")
class LayersTest {

    /** The bench, and what scripts include. */
    private static final JavaClasses CLASSES = new ClassFileImporter().importUrls(Stream.concat(
            Stream.of(Bench.class.getProtectionDomain().getCodeSource().getLocation()),
            Stream.of(Replica.class, Rhythm.class).flatMap(type -> Stream.of(type.getNestMembers()))
                    .map(type -> type.getResource("/" + type.getName() + ".class"))).toList());

    /** Its group is the outermost class of an import from the bench. */
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?(bench[a-z.]*\\.[A-Z]\\w*)");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            spec     |
            base     |
            launch   | base
            finding  | base
            history  | base, finding
            net      | finding, history
            check    | base, history
            workload | spec, base, finding, history, net, check
            program  | base, launch
            node     | base, finding, history, net, program
            run      | base, finding, history, net, check, workload, node
            scenario | base, history, net, check, workload, program, run
            engine   | base, finding, history, net, check, workload, program, node, run, scenario
            search   | base, launch, finding, history, net, check, workload, program, node, run, scenario, \
                       engine
            report   | base, finding, history, net, check, workload, program, node, run, scenario, engine
            verify   | base, finding, history, net, check, workload, program, node, run, scenario, engine, \
                       search, report
            course   | base, finding, history, net, check, workload, program, node, run, scenario, engine, \
                       search, report, verify
            testkit  | base, finding, history, net, check, workload, program, node, run, scenario, engine, \
                       report, verify, course
            """)
    void aPackageUsesOnlyThese(String layer, String below) {
        assertTrue(CLASSES.stream().anyMatch(resideInAPackage("bench." + layer + "..")), "there is no such package");
        Stream<String> names = below == null ? Stream.of() : Stream.of(below.split(", *"));
        String[] known = Stream.concat(names, Stream.of(layer)).map(name -> "bench." + name + "..")
                .toArray(String[]::new);
        noClasses().that().resideInAPackage("bench." + layer + "..")
                .should().dependOnClassesThat(resideInAPackage("bench..").and(not(resideInAnyPackage(known))))
                .check(CLASSES);
    }

    @Test
    void eachPackageDescribesItself() {
        assertEquals(List.of(), CLASSES.stream().map(JavaClass::getPackageName).distinct()
                .filter(name -> name.startsWith("bench.")).filter(name ->
                        Files.notExists(Shell.home().resolve("lib/" + name.replace('.', '/') + "/package-info.java")))
                .toList());
    }

    @Test
    void noLayersNeedEachOther() {
        slices().matching("bench.(*)..").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void noPackagesOfTheCommandLineNeedEachOther() {
        slices().matching("bench.(**)").should().beFreeOfCycles().check(CLASSES.that(resideInAPackage("bench.cli..")));
    }

    /** Reads the sources, because the use of a constant leaves no trace in a class file. */
    @Test
    void noFilesImportEachOtherInACircle() throws IOException {
        Map<String, List<String>> imports = new TreeMap<>();
        Path lib = Shell.home().resolve("lib");
        try (Stream<Path> files = Files.walk(lib.resolve("bench"))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
                String name = lib.relativize(file).toString().replace(".java", "").replace(File.separatorChar, '.');
                imports.put(name, IMPORT.matcher(Files.readString(file)).results().map(line -> line.group(1))
                        .filter(other -> !other.equals(name)).toList()); // a file may import its own nested classes
            }
        }
        assertEquals(List.of(), imports.keySet().stream().filter(name -> reachable(name, imports).contains(name))
                .toList());
    }

    private static Set<String> reachable(String start, Map<String, List<String>> imports) {
        Set<String> found = new HashSet<>();
        Deque<String> waiting = new ArrayDeque<>(List.of(start));
        while (!waiting.isEmpty()) {
            imports.getOrDefault(waiting.remove(), List.of()).stream().filter(found::add).forEach(waiting::add);
        }
        return found;
    }

    /** A command that reads no single keys then does not load it. */
    @Test
    void onlyKeysAndTheScreenUseTheTerminalOfJLine() {
        noClasses().that().haveNameNotMatching("bench.base.term.(Keys|JobControl|Screen)")
                .should().dependOnClassesThat().resideInAPackage("org.jline.terminal..").check(CLASSES);
        noClasses().that()
                .haveNameNotMatching("bench.base.(term.(Keys|JobControl|Screen)|text.(Misspelling|Printable))")
                .should().dependOnClassesThat().resideInAPackage("org.jline..").check(CLASSES);
    }

    @Test
    void theCommandLineIsNoConcernOfOtherPackages() {
        noClasses().that(resideInAPackage("bench..").and(not(resideInAPackage("bench.cli.."))))
                .should().dependOnClassesThat().resideInAPackage("picocli..").check(CLASSES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"program", "run", "engine", "search", "report", "verify", "course"})
    void theCorePrintsNothing(String layer) {
        noClasses().that().resideInAPackage("bench." + layer + "..").should().dependOnClassesThat(
                        resideInAnyPackage("bench.base.term..", "bench.cli..").or(assignableTo(PrintStream.class))
                                .or(assignableTo(IO.class)).or(simpleNameEndingWith("Printer")))
                .orShould().callMethod(Context.class, "out").orShould().callMethod(Context.class, "err")
                .check(CLASSES);
    }

    /** Everything else asks for a rule. */
    @Test
    void onlyRunRulesAsksForAllowSlow() {
        noClasses().that(resideInAPackage("bench..").and(not(belongToAnyOf(RunRules.class, TestOption.class,
                        TestOptions.class, CommandWriter.class))))
                .should().accessField(TestOption.class, "ALLOW_SLOW").check(CLASSES);
    }

    /** The number is a label for commands and stored files, and must not select a behaviour. */
    @Test
    void noRunOrSearchKnowsTheNumberOfTheSimulator() {
        noClasses().that(resideInAnyPackage("bench.run..", "bench.engine..", "bench.search.swarm..",
                        "bench.search.shrink..", "bench.search.races..", "bench.verify.steps..")
                        .and(not(belongToAnyOf(SimVersion.class, TestOption.class, TestOptions.class))))
                .should().accessField(TestOption.class, "SIM_VERSION")
                .orShould().dependOnClassesThat().belongToAnyOf(SimVersion.class).check(CLASSES);
    }

    @ParameterizedTest
    @CsvSource({"bench.run.stress, TestRun", "bench.workload.larger, Workload", "bench.workload.larger, Kafka"})
    void aPartDoesNotUseWhatItIsAPartOf(String part, String whole) {
        noClasses().that().resideInAPackage(part).should().dependOnClassesThat().haveSimpleName(whole).check(CLASSES);
    }

    /** A decision reads the fields of a finding and its detail, which the compiler checks. */
    @Test
    void theTextValuesOfAFindingOnlyFillInItsSentences() {
        noClasses().that(not(belongToAnyOf(FindingText.class))).should().accessTargetWhere(DescribedPredicate.describe(
                "is Finding.textValues", access -> access.getTargetOwner().isEquivalentTo(Finding.class)
                        && access.getName().equals("textValues")
                        && !access.getOriginOwner().isEquivalentTo(Finding.class))).check(CLASSES);
    }

    /** NodeConsole is the exception, because it gives each script in this JVM a {@code System.out} of its own. */
    @Test
    void onlyTheContextReadsTheStreamsAndTheEnvironmentOfTheProcess() {
        noClasses().that(resideInAPackage("bench..").and(not(resideInAPackage("bench.launch")))
                        .and(not(belongToAnyOf(Context.class, NodeConsole.class))))
                .should().accessField(System.class, "out").orShould().accessField(System.class, "err")
                .orShould().accessField(System.class, "in").orShould().callMethod(System.class, "console")
                .orShould().callMethod(System.class, "getenv")
                .orShould().callMethod(System.class, "getenv", String.class).check(CLASSES);
    }

    @Test
    void whatScriptsIncludeKnowsNothingOfTheBench() throws IOException {
        Set<String> names;
        try (Stream<Path> files = Files.list(Shell.home().resolve("lib"))) {
            names = files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".java"))
                    .map(name -> name.replace(".java", "")).collect(Collectors.toSet());
        }
        noClasses().that(DescribedPredicate.describe("come from lib/*.java", type -> names.contains(outermost(type))))
                .should().dependOnClassesThat().resideInAPackage("bench..").check(CLASSES);
    }

    private static String outermost(JavaClass type) {
        return type.getName().replaceFirst("\\$.*", "");
    }
}
