import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.run.log.LoggedExceptions;
import bench.run.log.LoggedNodeErrors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** An exception that a node has printed is found among the other lines of its log, in any of the usual languages. */
@Tag("quick")
class LoggedExceptionsTest {

    static Stream<Arguments> logs() {
        return Stream.of(Arguments.of("ValueError: No handler for broadcast_ok", """
                        Received {"type": "broadcast_ok"}
                        Traceback (most recent call last):
                          File "node.py", line 44, in <module>
                            Broadcast().node.main()

                          File "node.py", line 28, in main
                            raise ValueError(f"No handler for {type}")
                        ValueError: No handler for broadcast_ok
                        Received {"type": "read"}
                        """),
                Arguments.of("KeyError: 'n7'", """
                          + Exception Group Traceback (most recent call last):
                          |   File "node.py", line 9, in main
                          |     async with asyncio.TaskGroup() as tasks:
                          | ExceptionGroup: unhandled errors in a TaskGroup (1 sub-exception)
                          +-+---------------- 1 ----------------
                            | Traceback (most recent call last):
                            |   File "node.py", line 5, in gossip
                            |     peers["n7"]
                            | KeyError: 'n7'
                            +------------------------------------
                        """.indent(2)),
                Arguments.of("node.rb:7:in `handle': undefined method `each' for nil:NilClass (NoMethodError)", """
                        Received {:type=>"read"}
                        node.rb:7:in `handle': undefined method `each' for nil:NilClass (NoMethodError)
                        \tfrom node.rb:21:in `main!'
                        """),
                Arguments.of("TypeError: Cannot read properties of undefined (reading 'offset')", """
                        /srv/kafka.js:61
                                node.state[key].offset++;
                                                ^

                        TypeError: Cannot read properties of undefined (reading 'offset')
                            at Object.commit (/srv/kafka.js:61:25)
                            at Node.run (/srv/node.js:50:13)
                        """),
                Arguments.of("Exception in thread \"main\" java.lang.IllegalStateException: no log", """
                        started
                        Exception in thread "main" java.lang.IllegalStateException: no log
                        \tat app.Node.read(Node.java:12)
                        \tat app.Node.main(Node.java:3)
                        Caused by: java.io.IOException: closed
                        \tat app.Log.read(Log.java:5)
                        \t... 2 more
                        """),
                Arguments.of("java.lang.IllegalStateException: no log", """
                        java.lang.IllegalStateException: no log
                        \tat app.Node.read(Node.java:12)
                        """),
                Arguments.of("panic: assignment to entry in nil map", """
                        2026/11/26 08:00:00 Received {"type":"send"}
                        panic: assignment to entry in nil map

                        goroutine 7 [running]:
                        """),
                Arguments.of("thread 'main' panicked at src/main.rs:9:14: index out of bounds: the len is 0 but "
                        + "the index is 0", """
                        thread 'main' panicked at src/main.rs:9:14:
                        index out of bounds: the len is 0 but the index is 0
                        note: run with `RUST_BACKTRACE=1` environment variable to display a backtrace
                        """));
    }

    /** What a node survives: in a thread of its own, or because it recovers, or because a tool only reports it. */
    static Stream<Arguments> survived() {
        return Stream.of(Arguments.of("WARNING: DATA RACE (ids.go:20 and node.go:31)", """
                        ==================
                        WARNING: DATA RACE
                        Read at 0x000000650a00 by goroutine 9:
                          runtime.mapaccess1_faststr()
                              /usr/lib/go/src/runtime/map_faststr.go:13 +0x53
                          main.main.func1()
                              /srv/ids/ids.go:20 +0x53

                        Previous write at 0x000000650a00 by goroutine 8:
                          main.main.func1()
                              /srv/ids/node.go:31 +0x6b

                        Goroutine 9 (running) created at:
                          main.main()
                              /srv/ids/ids.go:19 +0x8a
                        ==================
                        """),
                Arguments.of("SUMMARY: ThreadSanitizer: data race /srv/node.c:4 in f", """
                        ==================
                        WARNING: ThreadSanitizer: data race (pid=21433)
                          Read of size 4 at 0x557e829b9054 by thread T2:
                            #0 f /srv/node.c:4 (node+0x11d9)

                        SUMMARY: ThreadSanitizer: data race /srv/node.c:4 in f
                        ==================
                        """),
                Arguments.of("SUMMARY: AddressSanitizer: heap-buffer-overflow /srv/node.c:2 in main", """
                        ==22461==ERROR: AddressSanitizer: heap-buffer-overflow on address 0x602000000013 at pc 0x556fa
                        WRITE of size 1 at 0x602000000013 thread T0
                            #0 0x556fa68051ba in main /srv/node.c:2
                        SUMMARY: AddressSanitizer: heap-buffer-overflow /srv/node.c:2 in main
                        SUMMARY: AddressSanitizer: 3 byte(s) leaked in 1 allocation(s).
                        """),
                Arguments.of("node.c:5:29: runtime error: signed integer overflow: 2147483647 + 1", """
                        node.c:5:29: runtime error: signed integer overflow: 2147483647 + 1
                        SUMMARY: UndefinedBehaviorSanitizer: undefined-behavior node.c:5:29 in
                        """),
                Arguments.of("Possible data race during read of size 4 (node.c:4)", """
                        ==22270== Possible data race during read of size 4 at 0x10C18C by thread #3
                        ==22270== Locks held: none
                        ==22270==    at 0x109193: f (node.c:4)
                        ==22270==    by 0x484C7D6: ??? (in /usr/libexec/valgrind/vgpreload_helgrind-amd64-linux.so)
                        ==22270== 
                        """),
                Arguments.of("recovered: runtime error: index out of range [5] with length 3", """
                        2026/12/01 10:00:00 recovered: runtime error: index out of range [5] with length 3
                        goroutine 7 [running]:
                        runtime/debug.Stack()
                        """),
                Arguments.of("thread '<unnamed>' (22312) panicked at src/main.rs:1:94: oops", """
                        thread '<unnamed>' (22312) panicked at src/main.rs:1:94:
                        oops
                        stack backtrace:
                           0: __rustc::rust_begin_unwind
                                     at /rustc/59807616/library/std/src/panicking.rs:689:5
                        """),
                Arguments.of("KeyError: 'a'", """
                        Exception in thread Thread-1 (answer):
                        Traceback (most recent call last):
                          File "/usr/lib/python3.11/threading.py", line 1045, in _bootstrap_inner
                            self.run()
                        KeyError: 'a'
                        """),
                Arguments.of("node.rb:1:in `block in <main>': oops (RuntimeError)", """
                        #<Thread:0x00007f6cd72bc438 node.rb:1 run> terminated with exception (report_on_exception):
                        node.rb:1:in `block in <main>': oops (RuntimeError)
                        """),
                Arguments.of("hash-ref: no value found for key", """
                        hash-ref: no value found for key
                          key: 'a
                          context...:
                           /srv/node.rkt:7:10
                        """),
                Arguments.of("can't read \"a\": no such variable", """
                        can't read "a": no such variable
                            while executing
                        "set b $a"
                            (procedure "handle" line 11)
                        """),
                Arguments.of("Unhandled exception in spawn: Missing hash key: \"a\" (KeyError)", """
                        Unhandled exception in spawn: Missing hash key: "a" (KeyError)
                          from /usr/lib/crystal/lib/hash.cr:1077:11 in '[]'
                        """),
                Arguments.of("PHP Warning:  Undefined array key \"a\" in /srv/node.php on line 39", """
                        started
                        PHP Warning:  Undefined array key "a" in /srv/node.php on line 39
                        """),
                Arguments.of("/srv/node.lua:9: attempt to index a nil value (field 'a')", """
                        Received {"type":"read"}
                        /srv/node.lua:9: attempt to index a nil value (field 'a')
                        """),
                Arguments.of("Can't locate object method \"a\" via package \"3\" at node.pl line 8, <> line 6.", """
                        started at node.pl line 3.
                        Can't locate object method "a" via package "3" at node.pl line 8, <> line 6.
                        """),
                Arguments.of("In procedure vector-ref: Argument 2 out of range: 5", """
                        In thread:
                        In procedure vector-ref: Argument 2 out of range: 5
                        """),
                Arguments.of("** (KeyError) key :a not found in: %{}", """
                        04:34:29.853 [error] Task #PID<0.97.0> started from #PID<0.96.0> terminating
                        ** (KeyError) key :a not found in: %{}
                            (stdlib 4.2) :maps.get(:a, %{})
                        """));
    }

    private static List<String> exceptions(String log) {
        LoggedExceptions exceptions = new LoggedExceptions();
        return log.lines().map(exceptions::next).flatMap(Optional::stream).toList();
    }

    @ParameterizedTest
    @MethodSource({"logs", "survived"})
    void anExceptionIsFoundInALog(String exception, String log) {
        assertEquals(List.of(exception), exceptions(log));
    }

    /** Nodes say only what their parser or reader made of it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Several | SyntaxError: Unexpected non-whitespace character after JSON at position 71
            Several | SyntaxError: Unexpected token { in JSON at position 112
            Several | json.decoder.JSONDecodeError: Extra data: line 2 column 1 (char 93)
            Several | panic: invalid character '{' after top-level value
            Several | called `Result::unwrap()` on an `Err` value: Error("trailing characters at line 2 column 1")
            a part  | SyntaxError: Unterminated string in JSON at position 65536
            a part  | json.decoder.JSONDecodeError: Expecting value: line 1 column 1 (char 0)
            a part  | panic: unexpected end of JSON input
            .Buffer | 2026/12/01 10:00:00 bufio.Scanner: token too long
            PYTHONP | ModuleNotFoundError: No module named 'protocol'
            stdout  | {"src": "n0", "dest": "c0", "body": {"type": "init_ok", "in_reply_to": 1}}
            build   | > Compiling serde v1.0.228
                    | SyntaxError: Unexpected identifier 'handler'
                    | Received {"src": "c1", "dest": "n0"}
                    | 2026/12/01 10:00:00 Sent {"src":"n0","dest":"c0","body":{"in_reply_to":1,"type":"init_ok"}}
            """)
    void whatALogMeansIsSaidWhereItsWordsSaySomethingElse(String cause, String line) {
        Optional<String> said = LoggedNodeErrors.cause("started\n0.912 s  " + line + "\n");
        assertEquals(cause != null, said.isPresent());
        assertTrue(said.orElse("").contains(cause == null ? "" : cause), said.toString());
    }

    @Test
    void otherLinesAreNoExceptionsNorWhatTheLineBeforeHasSaid() {
        assertEquals(List.of(), exceptions("""
                Error: retrying in 1 s
                Look at the panic: it is over
                Recovered from a partition of 3 s
                Received {"type":"error","code":13,"text":"runtime error: index out of range"}

                    at last
                node.rb is here (again)
                node.java:7: the handler of Read failed: java.lang.IllegalStateException: no log
                java.lang.IllegalStateException: no log
                \tat app.Node.read(Node.java:12)
                """));
    }
}
