package bench.program.java;

import module java.base;
import bench.base.Context;
import bench.base.os.Children;
import bench.base.os.Platform;
import bench.program.BuildException;
import bench.program.ExecDiagnostics;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Asks JBang, which alone decides what the directives of a script mean. Each call takes half a second. */
public record JBang(Context context, Path command) {

    private static final ObjectMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private static final String ERROR = "[jbang] [ERROR] ";

    /** What it says of a library that it has not yet and cannot download. */
    private static final String NOT_FETCHED = "Could not read artifact descriptor";

    /** The first lines of a JVM have this if the environment has options for it. */
    private static final String JVM_NOTE = "Picked up ";

    /** The output of {@code jbang info tools} for a script. JBang leaves out what it does not know. */
    public record Info(Path applicationJar, List<Path> resolvedDependencies, Path availableJdkPath,
                       List<String> compileOptions, List<String> runtimeOptions) {

        public Info {
            compileOptions = compileOptions == null ? List.of() : compileOptions;
            runtimeOptions = runtimeOptions == null ? List.of() : runtimeOptions;
        }

        /** Whether JBang found a JDK and all dependencies, and all of them still exist. */
        public boolean complete() {
            return availableJdkPath != null && Files.exists(Platform.java(availableJdkPath))
                    && resolvedDependencies != null && resolvedDependencies.stream().allMatch(Files::exists);
        }

        public Build.Jdk jdk() {
            return Build.Jdk.at(availableJdkPath);
        }

        /** The parts of this information that distinguish builds. */
        public List<Object> identity() throws IOException {
            List<Object> parts = new ArrayList<>(List.of(jdk(), compileOptions, runtimeOptions));
            for (Path jar : resolvedDependencies) {
                parts.addAll(List.of(jar, Files.size(jar), Files.getLastModifiedTime(jar)));
            }
            return parts;
        }

        public static Info parse(String json) {
            return JSON.readValue(json, Info.class);
        }
    }

    /**
     * A name that a catalogue gives a script, as in {@code jbang my-node}. It can bring arguments, which count if none
     * are typed. What else it brings stands in no script, so nodes here would do without it.
     */
    public record Alias(String name, String scriptRef, List<String> arguments, List<String> javaOptions,
                        String javaVersion,
                        String mainClass, Map<String, String> properties) {

        /** The script, absolute. */
        public Path script(Context context) {
            Path file = scriptRef.contains("://") ? null : context.absoluteFolder().resolve(scriptRef).normalize();
            if (file == null || !file.toString().endsWith(".java") || !Files.isReadable(file)) {
                throw new BuildException("--bin: the alias " + name + " stands for " + scriptRef
                        + ", which is not a .java file on this machine: download it, and give its path");
            }
            if (javaOptions != null || javaVersion != null || mainClass != null || properties != null) {
                throw new BuildException("--bin: the alias " + name + " has options of its own, which nodes do not get "
                        + "here: write them into " + file + " (//JAVA_OPTIONS, //JAVA, //MAIN), and give --bin that");
            }
            return file;
        }
    }

    /** The alias of this name, behind which a catalogue can stand: {@code my-node@catalogue}. */
    public static Optional<Alias> alias(String typed, Context context) {
        Path jbang = context.jbang();
        if (!Files.exists(jbang)) {
            return Optional.empty();
        }
        String[] parts = typed.split("@", 2);
        String[] list = Stream.concat(Stream.of("alias", "list", "--format", "json"), Stream.of(parts).skip(1))
                .toArray(String[]::new);
        try {
            List<Alias> all = JSON.readerForListOf(Alias.class).readValue(new JBang(context, jbang).run(list));
            return all.stream().filter(alias -> alias.name.equals(parts[0])).findFirst();
        } catch (BuildException | JacksonException e) {
            return Optional.empty(); // there is no such catalogue
        }
    }

    /** Resolves the script's directives. The answer is JSON. */
    public String info(Path script) {
        return run("info", "tools", script.toString());
    }

    public void build(Path script) {
        run("build", script.toString());
    }

    /** @throws BuildException with the messages of the compiler or of JBang, if it fails */
    private String run(String... args) {
        List<String> line = new ArrayList<>(List.of(args));
        line.addAll(0, ExecDiagnostics.words(command));
        Children.Output output;
        try {
            output = Children.capture(context.process(line));
        } catch (InterruptedIOException e) {
            throw new BuildException("interrupted while JBang ran");
        } catch (IOException e) {
            throw new BuildException("cannot run JBang, which this script needs on the PATH: " + e.getMessage());
        }

        // A JVM prints in the system's encoding, which on Windows is a code page.
        Charset charset = Charset.forName(System.getProperty("native.encoding"));
        if (!output.isSuccess()) {
            throw new BuildException(reason(output.status().getAsInt(), new String(output.stderr(), charset)));
        }
        return new String(output.stdout(), charset);
    }

    /** The compiler's messages if there are any; otherwise JBang's errors, without its progress and advice. */
    private static String reason(int status, String errors) {
        String compiler = errors.lines().filter(line -> !line.startsWith("[jbang]") && !line.contains(JVM_NOTE))
                .collect(Collectors.joining("\n"));
        String own = errors.lines().filter(line -> line.startsWith(ERROR))
                .map(line -> "JBang: " + line.substring(ERROR.length()) + (line.contains(NOT_FETCHED)
                        ? " (does this version exist, and are you online? For a proxy, see lib/docs/install.md)" : ""))
                .collect(Collectors.joining("\n"));
        return Stream.of(compiler, own).filter(text -> !text.isBlank()).findFirst()
                .orElse("JBang ended with status " + status);
    }
}
