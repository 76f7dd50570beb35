import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.course.discover.ClassroomLayout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether a folder holds a class or one person's work, whatever the students are called. */
class ClassroomLayoutTest {

    @TempDir private Path folder;

    /** Each subfolder has a program. A row without students is one person's folder. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ada ben nechols             | ada ben nechols
                    ada nechols                 | ada nechols
                    counterman echols pridgen   | counterman echols pridgen
                    ada ben kafka               | ada ben kafka
                    ada ben carl-3b             | ada ben carl-3b
                    echo broadcast              |
                    01-echo old                 |
                    maelstromEcho               |
                    2_UniqueIds                 |
                    transactions                |
                    3a 3b scratch               |
                    src examples old            |
                    """)
    void theStudentsOfAFolder(String subfolders, String students) throws IOException {
        for (String name : subfolders.split(" ")) {
            Files.createFile(Files.createDirectory(folder.resolve(name)).resolve("echo.py"));
        }
        Map<String, Path> people = new ClassroomLayout(Contexts.in(folder)).people(List.of(folder), false);
        assertEquals(Objects.requireNonNullElse(students, ""), String.join(" ", people.keySet()));
    }
}
