import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The helper is one file, which users can copy into any project. */
@Tag("quick")
class HelperFileTest {

    @Tag("slow")
    @Test
    void aScriptNeedsNoOtherFile(@TempDir Path folder) throws IOException {
        Files.createDirectory(folder.resolve("lib"));
        for (String file : List.of("echo.java", "lib/Maelstrom.java")) {
            Files.copy(Shell.home().resolve(file), folder.resolve(file));
        }
        String command = "test --bin echo.java -w echo --node-count 1 --time-limit 2 --seed 1";
        Shell.Result result = MaelstromCommand.run(folder, command.split(" "));
        assertEquals(0, result.status(), result::toString);
    }

    /** A Maven project has the helper in a package, and its other packages see only what is public. */
    @Tag("slow")
    @Test
    void anotherPackageCanUseTheStores(@TempDir Path folder) throws IOException {
        Path helper =
                Files.writeString(
                        folder.resolve("Maelstrom.java"),
                        "package helper;\n" + Files.readString(Shell.home().resolve("lib/Maelstrom.java")));
        Path user =
                Files.writeString(
                        folder.resolve("User.java"),
"""
package user;
class User {
    int read(helper.Maelstrom.Node node) { return node.linKv().readOr(node.seqKv().service(), 0); }
}
""");
        assertCompiles(folder, helper, user);
    }

    /** Declares a class for each plain capitalized word of the helper, except those that nobody would choose. */
    @Tag("slow")
    @Test
    void aScriptsOwnClassesHideNoneThatTheHelperUses(@TempDir Path folder) throws IOException {
        String ofJavaLang =
                "Boolean Class Enum Exception Integer Long Math Number Object Override Runnable String System "
                        + "Thread Throwable";
        String ofLibraries = "Arrays Callable Collections Collectors Comparator Executors Locale Objects Optional";
        Set<String> taken = Set.of(("Maelstrom " + ofJavaLang + " " + ofLibraries).split(" "));
        Path helper = Shell.home().resolve("lib/Maelstrom.java");
        List<String> classes =
                Pattern.compile("\\b[A-Z][a-z]+\\b")
                        .matcher(Files.readString(helper) + " Queue Log Timer Message Node Record Type Future")
                        .results()
                        .map(MatchResult::group)
                        .distinct()
                        .filter(name -> !taken.contains(name))
                        .map("class %s { }"::formatted)
                        .toList();
        assertCompiles(folder, helper, Files.write(folder.resolve("Own.java"), classes));
    }

    private static void assertCompiles(Path folder, Path helper, Path user) {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status =
                javax.tools.ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                errors,
                                "-proc:none",
                                "-d",
                                folder.toString(),
                                helper.toString(),
                                user.toString());
        assertEquals(0, status, errors::toString);
    }
}
