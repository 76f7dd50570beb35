import module java.base;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Selects tests by the names {@code Class}, {@code Class#method}, {@code tag}, {@code slow:group} and {@code --all}.
 * No names select the short part, which is every test without the tag {@code slow}.
 */
final class TestSelection implements PostDiscoveryFilter {

    private final List<String> names;
    private final Map<String, String> groupsByClass;
    private final Set<String> discovered = new HashSet<>();
    private int leftOut;

    TestSelection(TestPart part) throws IOException {
        this.names = part.names();
        this.groupsByClass = part.groupsByClass();
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        Set<String> own = new HashSet<>(Set.of(TestPart.ALL));
        test.getTags().forEach(tag -> own.add(tag.getName()));
        if (test.getSource().orElse(null) instanceof MethodSource method) {
            own.add(className(method));
            own.add(name(method));
            if (own.contains(TestPart.SLOW) && groupsByClass.get(className(method)) instanceof String group) {
                own.add(group);
            }
        }
        discovered.addAll(own);
        boolean isSelected = names.isEmpty() ? !own.contains(TestPart.SLOW) : names.stream().anyMatch(own::contains);
        if (!isSelected && test.getSource().orElse(null) instanceof MethodSource) {
            leftOut++;
        }
        return FilterResult.includedIf(isSelected);
    }

    /** After discovery, the number of test methods that were not selected. */
    int leftOut() {
        return leftOut;
    }

    /** After discovery, the names that selected no test. */
    List<String> unmatched() {
        return names.stream().filter(name -> !discovered.contains(name)).toList();
    }

    /** The name that selects this method or class. */
    static String name(TestSource source) {
        return className(source) + (source instanceof MethodSource method ? "#" + method.getMethodName() : "");
    }

    /** The top-level class that a test is in. */
    static String className(TestSource source) {
        String name =
                switch (source) {
                    case ClassSource type -> type.getClassName();
                    case MethodSource method -> method.getClassName();
                    default -> source.toString();
                };
        return name.replaceFirst("\\$.*", "");
    }
}
