import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.base.io.Paragraph;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The format of the bench's tables of text. */
class ParagraphTest {

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void skipsCommentsAndJoinsContinuedLines(String lineEnd) {
        List<Paragraph> entries =
                Paragraph.parse(
                        """
                        # About the file.

                        # About an entry.
                        lost
                        stale
                          Send it
                            again.
                          See #2.


                        slow
                        """
                                .replace("\n", lineEnd));
        assertEquals(
                List.of(List.of("lost", "stale"), List.of("slow")), entries.stream().map(Paragraph::headings).toList());
        assertEquals(List.of("Send it again.", "See #2."), entries.getFirst().body());
    }
}
