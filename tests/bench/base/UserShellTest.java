import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.base.os.UserShell;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An argument of a suggested command stays text in each shell. */
class UserShellTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    C:\\a\\b.java | C:\\a\\b.java   | C:\\a\\b.java
                    a,b & c       | "a,b & c"       | 'a,b & c'
                    it's $HOME    | "it's $HOME"    | 'it''s $HOME'
                    %OS%          | ""^%"OS"^%""    | '%OS%'
                    my folder\\   | "my folder\\\\" | 'my folder\\'
                    """)
    void isQuoted(String argument, String forCmd, String forPowerShell) {
        assertEquals(forCmd, UserShell.CMD.quote(argument));
        assertEquals(forPowerShell, UserShell.POWERSHELL.quote(argument));
    }
}
