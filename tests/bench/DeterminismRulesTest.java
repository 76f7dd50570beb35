//DEPS com.tngtech.archunit:archunit:1.5.1

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.net.EventLoop;
import bench.run.storage.Store;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Code that decides a run or a test reads no real clock, and creates no random generator without a seed. */
@Tag("slow")
class DeterminismRulesTest {

    private static final DescribedPredicate<JavaClass> DECIDES_A_RUN =
            resideInAnyPackage("bench.net..", "bench.check..", "bench.workload..", "bench.scenario..", "bench.run..",
                    "bench.search..", "bench.verify..");

    /** The classes that may break the rules, each with its reason. */
    private static final Map<Class<?>, String> EXCEPTIONS =
            Map.of(EventLoop.Clock.Wall.class, "It is the clock of the engine live, which runs in real time.",
                    Store.class, "It names the folder of a run after the time of day, which decides nothing.");

    /** Matches the full name of a method or constructor that reads the real clock. */
    private static final Pattern READS_REAL_CLOCK = Pattern.compile("""
            java.lang.System.(nanoTime|currentTimeMillis)\\(\\)
            | java.time.[\\w.]+\\.(now|dateNow|system\\w*|tick\\w+)\\(.*
            | java.util.(Date|GregorianCalendar).<init>\\(\\)
            | java.util.Calendar.getInstance\\(.*
            """, Pattern.COMMENTS);

    /** Matches the full name of a method or constructor that creates or uses a generator without a seed. */
    private static final Pattern DRAWS_WITHOUT_SEED = Pattern.compile("""
            java.util.(Random|SplittableRandom).<init>\\(\\)
            | java.util.concurrent.ThreadLocalRandom\\..*
            | java.security.SecureRandom\\..*
            | java.util.random.RandomGenerator(\\$\\w+)?\\.(of|getDefault)\\(.*
            | java.util.random.RandomGeneratorFactory.create\\(\\)
            | java.lang.(Math|StrictMath).random\\(\\)
            | java.util.UUID.randomUUID\\(\\)
            | java.util.Collections.shuffle\\(java.util.List\\)
            """, Pattern.COMMENTS);

    @Test
    void onlyTheListedClassesUseTheRealClockOrAnUnseededGenerator() {
        JavaClasses classes = new ClassFileImporter()
                .importUrl(EventLoop.class.getProtectionDomain().getCodeSource().getLocation())
                .that(DECIDES_A_RUN);
        List<String> violations = classes.stream()
                .filter(type -> EXCEPTIONS.keySet().stream().noneMatch(type::isEquivalentTo))
                .flatMap(type -> violationsIn(type).stream())
                .toList();
        assertFalse(classes.isEmpty(), "the packages were not found");
        String advice = "Use the event loop and the run's seed, or outside a run, Context.timeAndChance():\n";
        assertTrue(violations.isEmpty(), advice + String.join("\n", violations));
    }

    @Test
    void eachExceptionIsStillNeeded() {
        EXCEPTIONS.forEach((type, reason) -> assertFalse(violationsIn(type).isEmpty(), type + ": " + reason));
    }

    @ParameterizedTest
    @ValueSource(classes = {ReadsClock.class, RefersToClock.class, CreatesGenerator.class, Shuffles.class})
    void aViolationIsFound(Class<?> sample) {
        assertEquals(1, violationsIn(sample).size());
    }

    @Test
    void aSeededGeneratorIsAllowed() {
        assertEquals(List.of(), violationsIn(ShufflesWithSeed.class));
    }

    private static List<String> violationsIn(Class<?> type) {
        return violationsIn(new ClassFileImporter().importClass(type));
    }

    /** Describes each forbidden call or method reference, with its file and line. */
    private static List<String> violationsIn(JavaClass type) {
        return type.getCodeUnitAccessesFromSelf().stream()
                .filter(access -> isForbidden(access.getTarget()))
                .map(JavaCodeUnitAccess::getDescription)
                .toList();
    }

    private static boolean isForbidden(CodeUnitAccessTarget target) {
        String name = target.getFullName();
        return READS_REAL_CLOCK.matcher(name).matches() || DRAWS_WITHOUT_SEED.matcher(name).matches();
    }

    private static final class ReadsClock {
        private final Instant start = Instant.now();
    }

    private static final class RefersToClock {
        private final LongSupplier clock = System::nanoTime;
    }

    private static final class CreatesGenerator {
        private final RandomGenerator random = new SplittableRandom();
    }

    private static final class Shuffles {
        void shuffle(List<String> nodes) {
            Collections.shuffle(nodes);
        }
    }

    private static final class ShufflesWithSeed {
        void shuffle(List<String> nodes) {
            Collections.shuffle(nodes, new Random(1));
        }
    }
}
