import module java.base;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/**
 * Orders the test classes: those of the solutions and the helper, then those of the bench. Within each group, a class
 * that takes more than half a minute has {@code @Order(1)} and begins early, so that it does not run alone at the end.
 */
final class SolutionsFirst extends ClassOrderer.OrderAnnotation {

    @Override
    public void orderClasses(ClassOrdererContext context) {
        super.orderClasses(context);
        context.getClassDescriptors().sort(Comparator.comparing(SolutionsFirst::testsTheBench)); // a stable sort
    }

    private static boolean testsTheBench(ClassDescriptor type) {
        return Stream.of("tests/scripts", "tests/lib")
                .map(folder -> Shell.home().resolve(folder, type.getTestClass().getName() + ".java"))
                .noneMatch(Files::exists);
    }
}
