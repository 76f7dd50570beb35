package bench.program;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;
import bench.base.os.Platform;
import bench.program.java.Compiler;
import bench.program.java.JBang;
import bench.program.java.MavenOrGradleProject;
import bench.program.java.Sources;

/**
 * Says what to change when a JBang script does not build for a well-known reason, such as a missing directive. The
 * compiler's own messages would name only the symptom: without Jackson, they are 60 lines about unknown symbols.
 */
record BuildAdvice(Context context, Path script) {

    private static final String HELPER = "lib/Maelstrom.java";

    // Parts of the compiler's messages.
    private static final Pattern NOT_FOUND = Pattern.compile("error: (cannot find symbol|package \\S+ does not exist)");
    private static final Pattern UNKNOWN_HELPER =
            Pattern.compile("symbol: +(variable|class) Maelstrom\\b|package Maelstrom ");
    private static final Pattern UNKNOWN_CLASS = Pattern.compile("symbol: +(?:variable|class) (\\w+)");
    private static final Pattern UNKNOWN_METHOD = Pattern.compile("symbol: +method( \\w+\\()");
    private static final Pattern OLD_JACKSON =
            Pattern.compile("package com\\.fasterxml\\.jackson\\.(core|databind)\\S* does not exist");

    /** The helper begins with this line, which an older compiler quotes in its first error. */
    private static final String NEW_SYNTAX = "import module java.base";

    private static final Pattern MISPLACED_HELPER = Pattern.compile("there is no file \\S*\\bMaelstrom\\.java");

    /** Matches a directive into which a formatter has put a space, such as {@code // DEPS}. */
    private static final Pattern FORMATTED_DIRECTIVE =
            Pattern.compile("// +(SOURCES(?= .*\\.java)|DEPS(?= +\\S+:\\S+:)).*");

    /** Adds the helper's path if the script includes it by a wrong one, as after a move to another folder. */
    BuildException afterReadingSources(BuildException error) {
        if (!MISPLACED_HELPER.matcher(error.getMessage()).find()) {
            return error;
        }
        return new BuildException(error.getMessage() + "\nFrom there, the helper is: //SOURCES " + pathOfHelper());
    }

    /** Replaces JBang's error if it has used a Java that is too old for the helper. */
    BuildException afterJBang(BuildException error) {
        if (!error.getMessage().contains(NEW_SYNTAX)) {
            return error;
        }
        String advice = "the helper needs Java 25 or newer; write this line at the top of the script: //JAVA 25+";
        return new BuildException(context.shown(script) + ": " + advice);
    }

    /** Returns the compiler's first errors with advice, or only the advice if a directive is the cause of them all. */
    BuildException afterCompiling(BuildException error, Sources sources, JBang.Info info) throws IOException {
        String messages = error.getMessage();
        Optional<String> directive = findFormattedDirective(messages).or(() -> findMissingJackson(messages, info));
        if (directive.isPresent()) {
            return new BuildException(directive.get());
        }
        List<String> lines = new ArrayList<>(List.of(Compiler.firstErrors(messages)));
        lines.addAll(adviceOn(messages, sources));
        return new BuildException(String.join("\n", lines));
    }

    private Optional<String> findFormattedDirective(String messages) throws IOException {
        if (!NOT_FOUND.matcher(messages).find()) {
            return Optional.empty();
        }
        boolean lacksHelper = UNKNOWN_HELPER.matcher(messages).find(); // which no //DEPS explains
        List<String> lines = LenientText.readUtf8(script).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher directive = FORMATTED_DIRECTIVE.matcher(lines.get(i));
            if (directive.matches() && (directive.group(1).equals("SOURCES") || !lacksHelper)) {
                String advice =
                        "%s:%d: \"// %s\" has a space after the slashes, so it is only a comment. Write //%<s, and the "
                                + "other directives likewise. If your editor did this, turn off its formatting of "
                                + "comments";
                return Optional.of(advice.formatted(context.shown(script), i + 1, directive.group(1)));
            }
        }
        return Optional.empty();
    }

    private Optional<String> findMissingJackson(String messages, JBang.Info info) {
        boolean hasJackson =
                info.resolvedDependencies().stream()
                        .anyMatch(jar -> jar.getFileName().toString().startsWith("jackson-databind-3"));
        if (hasJackson || !messages.contains("package tools.jackson")) {
            return Optional.empty();
        }
        String advice = "the helper needs Jackson 3; to include it, add this line at the top of the script: //DEPS ";
        return Optional.of(context.shown(script) + ": " + advice + Builder.JACKSON);
    }

    /** Returns the lines to print below the compiler's errors. The first cause that applies decides. */
    private List<String> adviceOn(String messages, Sources sources) throws IOException {
        if (messages.contains("bad file name")) {
            return List.of(
                    "The file's name is also the name of a class: use only letters, digits and _, do not begin with a "
                            + "digit, and avoid Java keywords, such as throws");
        }
        if (sources.packageLine().isPresent() && NOT_FOUND.matcher(messages).find()) {
            Optional<MavenOrGradleProject> project = MavenOrGradleProject.around(script);
            if (project.isPresent()) {
                return List.of(project.get().advice(context));
            }
        }
        if (lacksMethodOfCurrentHelper(messages)) {
            return List.of(toReplace(script.resolveSibling(HELPER)));
        }
        if (OLD_JACKSON.matcher(messages).find()) {
            return List.of("The helper brings Jackson 3: import tools.jackson instead of com.fasterxml.jackson");
        }
        if (UNKNOWN_HELPER.matcher(messages).find()) {
            return List.of(toReachHelper(sources));
        }
        return UNKNOWN_CLASS
                .matcher(messages)
                .results()
                .map(unknown -> unknown.group(1) + ".java")
                .distinct()
                .filter(name -> Files.exists(script.resolveSibling(name)))
                .map("%s is next to the script: add //SOURCES %<s"::formatted)
                .toList();
    }

    /** Whether the compiler misses a method that the current helper has, and the copy beside the script does not. */
    private boolean lacksMethodOfCurrentHelper(String messages) throws IOException {
        Path copy = script.resolveSibling(HELPER);
        Path current = context.home().resolve(HELPER);
        Matcher missed = UNKNOWN_METHOD.matcher(messages);
        if (Files.notExists(copy) || Files.notExists(current) || !missed.find()) {
            return false;
        }
        String method = missed.group(1);
        return LenientText.readUtf8(current).contains(method) && !LenientText.readUtf8(copy).contains(method);
    }

    /** Returns the advice for a copy of the helper that is too old. */
    String toReplace(Path copyOfHelper) {
        Path current = context.home().resolve(HELPER);
        return "%s is from an earlier version. Replace it with %s".formatted(context.shown(copyOfHelper), current);
    }

    /** Returns the advice for a script that cannot see the helper: a line hides it, or no directive includes it. */
    private String toReachHelper(Sources sources) {
        if (sources.hidingHelper().isEmpty()) {
            return "To include the helper, add this line at the top of the script: //SOURCES " + pathOfHelper();
        }
        String line = sources.hidingHelper().get();
        String reason =
                line.startsWith("import")
                        ? "Maelstrom is in no package, and needs no import"
                        : "A class in a package cannot use Maelstrom";
        return reason + ": remove the line '" + line + "'";
    }

    /** Returns the path that the script's {@code //SOURCES} needs: of the copy beside it, or else of the bench's. */
    private String pathOfHelper() {
        Path copy = script.resolveSibling(HELPER);
        Path helper = Files.exists(copy) ? copy : context.home().toAbsolutePath().resolve(HELPER);
        String path = Platform.relative(script.getParent(), helper);
        return path.matches("[\\w./-]+") ? path : "\"" + path + "\"";
    }
}
