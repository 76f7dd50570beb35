package bench.node.threads;

import module java.base;
import bench.base.io.Paragraph;

/** The rules of {@code redirects.txt}, which explains each of them. */
public enum RedirectTable {
    COPIED,
    COPIED_FOR_MONITORS,
    SHARED,
    CACHES,
    LIBRARY,
    SUBSTITUTED,
    CALLED_IN_COPY,
    TAKES_CAUSE,
    IGNORED,
    PER_NODE,
    POLLS,
    RETRIES,
    UNSUPPORTED,
    SUPPORTED_FOR_LOGGING,
    UNSUPPORTED_BY_REFLECTION,
    UNSUPPORTED_FILES,
    INSPECTS_FILE,
    USES_FILE,
    OPENS_BY_NAME,
    IMMUTABLE,
    STATELESS,
    STALLS_BEFORE,
    STALLS_WITHIN,
    STALLS_IN_CALLBACK,
    LOCKING,
    TAKES_MONITOR,
    HANDS_OVER,
    SCHEDULES,
    TAKES_OVER,
    KEEPS_EXCEPTION,
    SETS_OWNER;

    private final List<Glob> included = new ArrayList<>();
    private final List<Glob> excluded = new ArrayList<>();

    static {
        for (Paragraph paragraph : Paragraph.read("bench/node/threads/redirects.txt")) {
            RedirectTable rule = valueOf(paragraph.lines().getFirst().toUpperCase(Locale.ROOT).replace('-', '_'));
            paragraph.lines().stream()
                    .skip(1)
                    .flatMap(line -> Stream.of(line.split(" ")))
                    .forEach(name ->
                            (name.startsWith("-") ? rule.excluded : rule.included)
                                    .add(new Glob(name.replace("-", ""))));
        }
    }

    /** Each call in each class is looked up, and regular expressions would double the time of a first start. */
    private record Glob(String[] parts) {

        Glob(String pattern) {
            this(pattern.split("\\*", -1));
        }

        boolean matches(String name) {
            if (parts.length == 1 || !name.startsWith(parts[0])) {
                return name.equals(parts[0]);
            }
            int at = parts[0].length();
            for (int i = 1; i < parts.length - 1; i++) {
                int found = name.indexOf(parts[i], at);
                if (found < 0) {
                    return false;
                }
                at = found + parts[i].length();
            }
            return name.length() - at >= parts[parts.length - 1].length() && name.endsWith(parts[parts.length - 1]);
        }
    }

    /** @param name such as {@code java.lang.Thread} or {@code java.lang.Thread#join} */
    public boolean has(String name) {
        return matches(included, name) && !matches(excluded, name);
    }

    private static boolean matches(List<Glob> globs, String name) {
        for (Glob glob : globs) {
            if (glob.matches(name)) {
                return true;
            }
        }
        return false;
    }
}
