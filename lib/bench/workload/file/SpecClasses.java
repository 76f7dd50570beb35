package bench.workload.file;

import module java.base;
import bench.spec.WorkloadSpec;

/** The classes that a workload's sources declare, in a class loader of their own. Loading them runs no code yet. */
final class SpecClasses {

    private final String fileName;
    private final SortedMap<String, Class<?>> byName = new TreeMap<>();
    private boolean callsRequire;

    SpecClasses(WorkloadBuild build) {
        this.fileName = build.fileName();
        try (Stream<Path> files = Files.walk(build.classpath().getFirst())) {
            ClassLoader loader = newLoader(build.classpath());
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                add(ClassFile.of().parse(file), loader);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ClassNotFoundException | LinkageError e) {
            throw new WorkloadException(fileName, e.toString());
        }
    }

    private static ClassLoader newLoader(List<Path> classpath) throws MalformedURLException {
        List<URL> urls = new ArrayList<>();
        for (Path entry : classpath) {
            urls.add(entry.toUri().toURL());
        }
        ClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), WorkloadSpec.class.getClassLoader());
        loader.setDefaultAssertionStatus(true);
        return loader;
    }

    /** Adds a class, unless the bench has it, too. A workload may include a copy of the API, for an IDE. */
    private void add(ClassModel classFile, ClassLoader loader) throws ClassNotFoundException {
        Class<?> type = loader.loadClass(classFile.thisClass().asInternalName().replace('/', '.'));
        if (type.getClassLoader() != loader) {
            return;
        }
        byName.put(type.getName(), type);
        for (PoolEntry constant : classFile.constantPool()) {
            callsRequire |= constant instanceof MemberRefEntry member && member.name().equalsString("require");
        }
    }

    /** Returns the classes in the order of their names. */
    Collection<Class<?>> all() {
        return byName.values();
    }

    /** Whether any of the classes calls {@link WorkloadSpec#require}. If none does, no check can ever fail. */
    boolean callsRequire() {
        return callsRequire;
    }

    /** Returns the workload's own lines in a stack trace, innermost first, such as {@code BankWorkload.java:21}. */
    List<String> linesIn(Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                .filter(frame -> byName.containsKey(frame.getClassName()))
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .toList();
    }

    /** Returns the exception for something that the workload's code has thrown. Wrappers around it are left out. */
    WorkloadException blame(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            List<String> lines = linesIn(cause);
            if (!lines.isEmpty()) {
                return new WorkloadException(lines.getFirst(), firstLineOf(cause));
            }
        }
        return mistake(firstLineOf(thrown));
    }

    private static String firstLineOf(Throwable thrown) {
        return thrown.toString().lines().findFirst().orElse("");
    }

    /** Returns the exception for a mistake that belongs to no single line. */
    WorkloadException mistake(String reason) {
        return new WorkloadException(fileName, reason);
    }
}
