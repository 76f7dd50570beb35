package bench.node.threads.classpath;

import module java.base;
import bench.node.jvm.JavaOptions;

/**
 * Guesses which file configures a program's logging library, so that a report can name the file. The name comes from an
 * option of the JVM, or from a resource that a node has looked up.
 */
public final class LoggingConfiguration {
    /** Matches the name of a configuration file without a folder, such as {@code log4j2.xml}. */
    private static final Pattern CONFIGURATION_FILE = Pattern.compile("[^/]*\\.(xml|properties|json|ya?ml)");

    /** Matches an option with an absolute path for a logger, such as {@code -Dlog4j.configurationFile=/etc/a.xml}. */
    private static final Pattern LOGGING_OPTION = Pattern.compile("-D.*log.*=(file:)?/.*");

    private volatile Optional<String> fileName;

    public LoggingConfiguration(JavaOptions options) {
        this.fileName = fileNameIn(options);
    }

    /** Returns the name of the file with which an option of the JVM configures a logging library, if one does. */
    private static Optional<String> fileNameIn(JavaOptions options) {
        return options.options().stream()
                .filter(LOGGING_OPTION.asMatchPredicate())
                .map(option -> option.substring(option.lastIndexOf('/') + 1))
                .filter(CONFIGURATION_FILE.asMatchPredicate())
                .findFirst();
    }

    /** Notes that a node has found this resource on its class path. A name such as {@code logback.xml} is kept. */
    public void noteResource(String name) {
        if (name.contains("log") && CONFIGURATION_FILE.matcher(name).matches()) {
            fileName = Optional.of(name);
        }
    }

    /** Returns the file's name, or empty if none is known so far. */
    public Optional<String> fileName() {
        return fileName;
    }
}
