import module java.base;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/** Selects tests by the names {@code Class}, {@code Class#method} and {@code tag}. No names select all tests. */
final class TestSelection implements PostDiscoveryFilter {

    private final List<String> names;
    private final Set<String> discovered = new HashSet<>();

    TestSelection(List<String> names) {
        this.names = names;
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        Set<String> own = new HashSet<>();
        test.getTags().forEach(tag -> own.add(tag.getName()));
        if (test.getSource().orElse(null) instanceof MethodSource method) {
            own.add(className(method));
            own.add(className(method) + "#" + method.getMethodName());
        }
        discovered.addAll(own);
        return FilterResult.includedIf(names.isEmpty() || names.stream().anyMatch(own::contains));
    }

    /** After discovery, the names that selected no test. */
    List<String> unmatched() {
        return names.stream().filter(name -> !discovered.contains(name)).toList();
    }

    /** The top-level class that a test is in. */
    static String className(TestSource source) {
        String name = switch (source) {
            case ClassSource type -> type.getClassName();
            case MethodSource method -> method.getClassName();
            default -> source.toString();
        };
        return name.replaceFirst("\\$.*", "");
    }
}
