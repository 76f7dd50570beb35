package bench.workload.file;

import module java.base;

/**
 * One version of a workload file, compiled. Its files never change, so all runs and worker processes of a test use the
 * same code, even if the user edits the source meanwhile.
 *
 * @param fileName the name of the source, such as {@code BankWorkload.java}
 * @param sources a folder with copies of the source, and of the files that it includes
 * @param classpath the folder with its classes, followed by its libraries
 */
public record WorkloadBuild(String fileName, Path sources, List<Path> classpath) {

    private static final String EXTENSION = ".java";

    /** Whether a value of {@code -w} is the path of a file, and not the name of a built-in workload. */
    public static boolean isFile(String workload) {
        return workload.endsWith(EXTENSION);
    }

    /** Returns the name of the workload's class, such as {@code BankWorkload}. */
    public String className() {
        return fileName.substring(0, fileName.length() - EXTENSION.length());
    }

    /** Returns the form in which a worker process gets this build. It is the inverse of {@link #parse}. */
    public List<String> toTexts() {
        Stream<String> libraries = classpath.stream().map(Path::toString);
        return Stream.concat(Stream.of(fileName, sources.toString()), libraries).toList();
    }

    public static WorkloadBuild parse(List<String> texts) {
        return new WorkloadBuild(texts.get(0), Path.of(texts.get(1)), texts.stream().skip(2).map(Path::of).toList());
    }
}
