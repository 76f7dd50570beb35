package bench.node.threads;

import module java.base;
import bench.node.LeftoverFiles;
import bench.node.NodeContext;
import bench.node.NodeFactory;
import bench.node.SimulatedNode;
import bench.node.jvm.ClassFiles;
import bench.node.jvm.JavaOptions;
import bench.node.jvm.RewrittenClasses;
import bench.node.jvm.Script;
import bench.node.jvm.StaticStateLoader;
import bench.node.threads.rewrite.ClassHierarchy;
import bench.node.threads.rewrite.ClassOrigin;
import bench.node.threads.rewrite.SharedLibraries;
import bench.node.threads.rewrite.ThreadRewriter;
import bench.program.java.HelperClasses;
import bench.rules.Rule;

/**
 * A Java program that reads stdin, as a factory of nodes in the bench's JVM. Each class is rewritten once. Each node
 * loads it for itself, unless no class has static state: then the JVM has to warm them up only once.
 */
public final class ThreadedProgram implements NodeFactory {
    private static final Pattern CONFIGURATION = Pattern.compile("[^/]*\\.(xml|properties|json|ya?ml)");

    private final Command command;
    private final Set<Rule> rules;
    private final StallStrategy.Factory stalls;
    private final URLClassLoader files;
    private final SharedLibraries libraries;
    private final RewrittenClasses classes;
    private final int mainEntry;
    private final Map<String, Boolean> isOwn = new ConcurrentHashMap<>();
    private final Optional<ClassLoader> commonLoader;
    private final LeftoverFiles leftovers = new LeftoverFiles();
    private volatile Optional<String> logConfiguration;

    /** What {@code java} would be given, and the folder in which it would start. */
    public record Command(
            List<Path> classpath,
            String mainClass,
            List<String> args,
            JavaOptions options,
            Map<String, String> environment,
            Path folder) {}

    /** @param rules those of all its runs, because they decide how classes are rewritten */
    public ThreadedProgram(Command command, Set<Rule> rules, StallStrategy.Factory stalls) {
        this(
                command,
                rules,
                stalls,
                ClassOrigin.PROGRAM,
                command.classpath().stream()
                        .noneMatch(entry -> ClassFiles.hasStatics(entry, name -> !RedirectTable.SHARED.has(name))));
    }

    private ThreadedProgram(
            Command command, Set<Rule> rules, StallStrategy.Factory stalls, ClassOrigin own, boolean isStateless) {
        this.command = command;
        this.rules = rules;
        this.logConfiguration =
                command.options().words().stream()
                        .filter(word -> word.matches("-D.*log.*=(file:)?/.*"))
                        .map(word -> word.replaceFirst(".*/", ""))
                        .filter(CONFIGURATION.asMatchPredicate())
                        .findFirst();
        this.stalls = stalls;
        this.files =
                new URLClassLoader(
                        command.classpath().stream().map(Script::url).toArray(URL[]::new),
                        ClassLoader.getPlatformClassLoader());
        this.libraries = SharedLibraries.of(command.classpath());
        ThreadRewriter rewriter = new ThreadRewriter(new ClassHierarchy(files), rules, this::hasOwnClass);
        this.classes =
                new RewrittenClasses(
                        files.getURLs(),
                        (name, bytes, _) ->
                                rewriter.rewrite(name, bytes, hasOwnClass(name) ? own : ClassOrigin.LIBRARY));
        this.mainEntry = classes.entryOf(command.mainClass()).orElse(0);
        this.commonLoader = isStateless ? Optional.of(new Loader()) : Optional.empty();
    }

    /** The program's own classes lie beside its main class, or in a folder. */
    private boolean hasOwnClass(String name) {
        return isOwn.computeIfAbsent(
                name,
                _ ->
                        !RedirectTable.LIBRARY.has(name)
                                && !HelperClasses.contains(name)
                                && classes.entryOf(name).orElse(null) instanceof Integer entry
                                && (entry == mainEntry || Files.isDirectory(command.classpath().get(entry))));
    }

    @Override
    public SimulatedNode create(NodeContext around) {
        return new ThreadedNode(this, around, stalls);
    }

    public NodeFactory stallingAt(StallStrategy.Factory places) {
        return new NodeFactory() {
            @Override
            public SimulatedNode create(NodeContext around) {
                return new ThreadedNode(ThreadedProgram.this, around, places);
            }

            @Override
            public NodeFactory reportingLines() {
                return ThreadedProgram.this.reportingLines().stallingAt(places);
            }
        };
    }

    @Override
    public ThreadedProgram reportingLines() {
        return new ThreadedProgram(command, rules, stalls, ClassOrigin.PROBED_PROGRAM, commonLoader.isPresent());
    }

    @Override
    public LeftoverFiles leftovers() {
        return leftovers;
    }

    public Command command() {
        return command;
    }

    /** How many classes a node loads for itself, as far as the runs until now show. */
    public int classesPerNode() {
        return commonLoader.isPresent() ? 0 : classes.size();
    }

    /** Whether a class that has been loaded is the program's own, and not that of a library. */
    boolean isOwn(String name) {
        return isOwn.getOrDefault(name, false);
    }

    Set<Rule> rules() {
        return rules;
    }

    void clearLibraryCaches() {
        libraries.clearCaches();
    }

    /** The file that configures a logging library, as far as a property or a resource that a node has read shows. */
    Optional<String> logConfiguration() {
        return logConfiguration;
    }

    ClassLoader loaderForNode() {
        return commonLoader.orElseGet(Loader::new);
    }

    /** It opens no jar of its own, so it needs no closing. */
    private final class Loader extends StaticStateLoader {

        private Loader() {
            super(new URL[0], libraries);
            setPackageAssertionStatus(null, command.options().checkScript());
            setDefaultAssertionStatus(command.options().checkLibraries());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            return define(name, classes.find(name));
        }

        @Override
        public boolean isOwn(Class<?> type) {
            return ThreadedProgram.this.isOwn(type.getName());
        }

        @Override
        public URL findResource(String name) {
            URL found = files.findResource(name);
            if (found != null && name.contains("log") && CONFIGURATION.matcher(name).matches()) {
                logConfiguration = Optional.of(name);
            }
            return found;
        }

        @Override
        public Enumeration<URL> findResources(String name) throws IOException {
            return files.findResources(name);
        }

        @Override
        public InputStream getResourceAsStream(String name) {
            try {
                return getResource(name) instanceof URL file ? UncachedUrls.connect(file).getInputStream() : null;
            } catch (IOException e) {
                return null; // as the JDK specifies
            }
        }
    }
}
