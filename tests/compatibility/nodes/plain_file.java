//JAVA 25+
//SOURCES Request.java

// test: -w echo --node-count 1 --time-limit 2 --rate 10
//
// With the argument "buggy", it reads its own source by a relative name. A node starts in the temporary folder, where
// that file is missing.

void main(String... args) throws IOException {
    if (List.of(args).contains("buggy")) {
        Files.readString(Path.of("plain_file.java"));
    }
    new Request(IO.readln()).reply("init_ok");
    while (IO.readln() instanceof String line) {
        Request request = new Request(line);
        request.reply("echo_ok", "echo", request.field("echo"));
    }
}
