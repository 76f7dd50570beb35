package bench.program.java;

import module java.base;
import bench.base.Context;
import bench.base.os.Platform;
import bench.program.BuildException;
import bench.program.Cache;

/**
 * A script and all files that it includes with {@code //SOURCES}. This reads just enough of JBang's directives to know
 * whether anything has changed since the last build, and whether the compiler alone can build the script.
 */
public final class Sources {

    /** Behind its value, a directive can have a comment with blanks around the slashes. */
    private static final Pattern DIRECTIVE = Pattern.compile("//([A-Z_]+)(?:\\s+(.*?))?\\s*(?:\\s//\\s.*)?");
    private static final Pattern MAVEN_COORDINATE = Pattern.compile("[\\w.-]+(:[\\w.-]+){2,3}(@\\w+)?");
    private static final Pattern HIDING_HELPER = Pattern.compile(
            "(?:package\\s+[\\w.]+|import\\s+(?:static\\s+)?Maelstrom\\b[\\w.*]*)\\s*;.*");
    private static final Pattern FILE_NAME = Pattern.compile("[^*?{}\\[\\]:$]+\\.java"); // no pattern, and no URL

    /** A value of a directive; in quotes if it has blanks. */
    private static final Pattern VALUE = Pattern.compile("\"([^\"]*)\"|'([^']*)'|[^\\s,;\"']+");

    private static final Pattern EXACT_JAVA = Pattern.compile("JAVA (\\d{1,3})");

    /** The first version of Java with module imports, which the helper uses. */
    private static final int HELPER_JAVA = 25;

    /** Directives that the compiler alone cannot handle. */
    private static final Set<String> BEYOND_JAVAC =
            Set.of("FILES", "GROOVY", "JAVAAGENT", "KOTLIN", "MANIFEST", "MODULE");

    /** Names a folder with stand-ins for missing files. As an environment variable, it reaches child processes. */
    private static final String SPARE_SOURCES = "MAELSTROM_SPARE_SOURCES";

    public final Path script;
    private final Context context;
    private final Map<Path, byte[]> contents = new LinkedHashMap<>();
    private final List<String> directives = new ArrayList<>();
    private final Set<Path> mentioned = new LinkedHashSet<>();
    /** Whether the compiler alone can build this; otherwise only JBang can. */
    public boolean isPlain = true;
    private String mainClass;
    private BuildException trouble;

    private Sources(Path script, Context context) {
        this.context = context;
        this.script = script;
    }

    /** @throws BuildException if a file does not exist, or is in an encoding that neither JBang nor Java reads */
    public static Sources of(Path script, Context context) {
        Sources sources = read(script, context);
        if (sources.trouble != null) {
            throw sources.trouble;
        }
        sources.requireJavaForHelper();
        return sources;
    }

    /** A context in which a script that comes without the helper's files gets those of this project. */
    public static Context lendingHelper(Context context) {
        return context.with(SPARE_SOURCES, context.home().resolve("lib").toAbsolutePath().normalize().toString());
    }

    /** JBang would only say that it finds no such JDK, and installing that JDK would not help. */
    private void requireJavaForHelper() {
        boolean hasHelper = contents.keySet().stream().anyMatch(file -> file.endsWith("Maelstrom.java")
                && new String(contents.get(file), StandardCharsets.UTF_8).contains("import module "));
        for (String directive : directives) {
            Matcher java = EXACT_JAVA.matcher(directive);
            if (hasHelper && java.matches() && Integer.parseInt(java.group(1)) < HELPER_JAVA) {
                throw new BuildException(("%s: //JAVA %s asks for exactly Java %2$s, and the helper needs %d: write "
                        + "//JAVA %3$d+").formatted(context.shown(script), java.group(1), HELPER_JAVA));
            }
        }
    }

    /** The files of a script, also those that do not exist. */
    public static List<Path> mentionedBy(Path script, Context context) {
        return List.copyOf(read(script, context).mentioned);
    }

    private static Sources read(Path script, Context context) {
        Sources sources = new Sources(script, context);
        sources.add(script, "cannot read " + context.shown(script));
        return sources;
    }

    /** @param complaint what to say if it cannot be read */
    private void add(Path file, String complaint) {
        if (!mentioned.add(file)) {
            return;
        }
        try {
            contents.put(file, Files.readAllBytes(file));
        } catch (IOException e) {
            trouble = Objects.requireNonNullElse(trouble, new BuildException(complaint));
            return;
        }
        String text = new String(contents.get(file), StandardCharsets.UTF_8);
        boolean isUtf8 = Arrays.equals(text.getBytes(StandardCharsets.UTF_8), contents.get(file));
        if (!isUtf8 || text.startsWith("\uFEFF")) { // JBang and javac accept neither
            String problem = isUtf8 ? "it is saved with a byte-order mark" : "it is not in UTF-8";
            String message = context.shown(file) + ": " + problem + ": save it as UTF-8 without BOM";
            trouble = Objects.requireNonNullElse(trouble, new BuildException(message));
        }
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher directive = DIRECTIVE.matcher(lines.get(i));
            if (directive.matches()) {
                note(file, i + 1, directive.group(1), Objects.requireNonNullElse(directive.group(2), ""));
            }
        }
    }

    private void note(Path file, int line, String name, String value) {
        directives.add(name + " " + value);
        List<String> values = VALUE.matcher(value).results()
                .map(each -> each.group(1) != null ? each.group(1) : each.group(2) != null ? each.group(2)
                        : each.group()).toList();
        switch (name) {
            case "DEPS" -> isPlain &= values.stream().allMatch(MAVEN_COORDINATE.asMatchPredicate());
            case "SOURCES" -> {
                isPlain &= values.stream().allMatch(FILE_NAME.asMatchPredicate());
                values.stream().filter(FILE_NAME.asMatchPredicate()).forEach(source -> include(source, file, line));
            }
            case "MAIN" -> mainClass = mainClass == null && file.equals(script) ? value : mainClass;
            default -> isPlain &= !BEYOND_JAVAC.contains(name);
        }
    }

    private void include(String source, Path file, int line) {
        Path named = real(file).resolveSibling(source).normalize();
        Path included = Optional.ofNullable(context.environment().get(SPARE_SOURCES))
                .map(folder -> Path.of(folder).resolve(named.getFileName()))
                .filter(spare -> !Files.exists(named) && Files.exists(spare)).map(this::real).orElse(named);
        add(included, context.shown(file) + ":" + line + ": error: there is no file " + context.shown(included));
    }

    /** Resolves links: a script may be a link, and JBang looks for included files next to the link's target. */
    private Path real(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException e) {
            throw new BuildException("cannot read " + context.shown(file));
        }
    }

    /** Whether a JDK of this feature version and this library are all that the script asks for. */
    public boolean needsOnly(int feature, String library) {
        return directives.contains("DEPS " + library) && directives.stream().allMatch(directive -> {
            String value = directive.substring(directive.indexOf(' ') + 1);
            return switch (directive.substring(0, directive.indexOf(' '))) {
                case "DESCRIPTION", "MAIN", "SOURCES" -> true;
                case "DEPS" -> value.equals(library);
                case "JAVA" -> value.equals(feature + "") || value.matches("\\d{1,3}\\+")
                        && Integer.parseInt(value.replace("+", "")) <= feature;
                default -> false;
            };
        });
    }

    /** The values of the {@code //DEPS} lines. */
    List<String> dependencies() {
        return directives.stream().filter(directive -> directive.startsWith("DEPS "))
                .map(directive -> directive.substring("DEPS ".length())).toList();
    }

    /** Whether the script has parts of Java that are not final, so that Java wants an option to start it. */
    public boolean needsPreview() {
        return directives.stream().anyMatch(directive -> directive.startsWith("PREVIEW "));
    }

    /** The class that the line {@code //MAIN} names. JBang takes the first one. */
    Optional<String> mainClass() {
        return Optional.ofNullable(mainClass);
    }

    /** The line because of which the script cannot use the helper, which is in no package. */
    public Optional<String> hidingHelper() {
        return new String(contents.get(script), StandardCharsets.UTF_8).lines().map(String::strip)
                .filter(HIDING_HELPER.asMatchPredicate()).findFirst();
    }

    /** The line that puts the script into a package. */
    public Optional<String> packageLine() {
        return hidingHelper().filter(line -> line.startsWith("package"));
    }

    /** The included file that is the helper. If none has the helper's name, the script itself has its code. */
    public Path helper() {
        return contents.keySet().stream().filter(file -> file.endsWith("Maelstrom.java")).findFirst().orElse(script);
    }

    /** All source files, the script first. */
    List<Path> files() {
        return List.copyOf(contents.keySet());
    }

    /** These sources without the included files that are in this package. */
    Sources withoutPackage(String name) {
        Sources rest = new Sources(script, context);
        rest.directives.addAll(directives);
        contents.forEach((file, content) -> {
            Stream<String> lines = new String(content, StandardCharsets.UTF_8).lines().map(String::strip);
            if (file.equals(script) || lines.noneMatch(("package " + name + ";")::equals)) {
                rest.contents.put(file, content);
            }
        });
        return rest;
    }

    /** The content of one of the {@link #files}. */
    byte[] content(Path file) {
        return contents.get(file);
    }

    /** A key that two scripts share if JBang finds the same dependencies and options for them. */
    public String directivesKey() {
        return Cache.key(List.of(Build.Jdk.current(), directives));
    }

    /** A key that two scripts share if they compile to the same classes, given all other inputs. */
    public String key(Object... others) {
        List<Object> parts = new ArrayList<>(List.of(others));
        contents.forEach((file, bytes) -> {
            parts.add(Platform.relative(script.getParent(), file));
            parts.add(bytes);
        });
        return Cache.key(parts);
    }
}
