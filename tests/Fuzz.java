///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS org.junit.jupiter:junit-jupiter:6.1.3
//DEPS tools.jackson.core:jackson-databind:3.2.4
//DEPS info.picocli:picocli:4.7.7
//DEPS org.junit.platform:junit-platform-launcher:6.1.3
//DEPS org.fressian:fressian:0.6.6
//DEPS io.github.java-diff-utils:java-diff-utils:4.18
//SOURCES support/Fuzzer.java
//SOURCES support/HandHeldNode.java
//SOURCES support/Scripts.java
//SOURCES support/Explainer.java
//SOURCES support/Shell.java
//SOURCES support/MissingTool.java
//SOURCES ../lib/Maelstrom.java
//SOURCES ../lib/bench/*.java
//SOURCES ../lib/bench/**/*.java
//RUNTIME_OPTIONS -Djdk.virtualThreadScheduler.parallelism=1 -Djdk.trackAllThreads=false -XX:+UseSerialGC -Xmx1g

// Gives each script a million made-up lines, and judges all that it says: see support/Fuzzer.java. What nodes refuse
// also goes to one node that lives to the end: its memory is the difference between the two numbers for the heap.
//
//     lib/bin/jbang tests/Fuzz.java [lines, 1,000,000 by default] [scripts, all six by default]

void main(String... args) throws Exception {
    int lines = args.length > 0 ? Integer.parseInt(args[0]) : 1_000_000;
    Collection<String> names = args.length > 1 ? List.of(args).subList(1, args.length) : Fuzzer.MESSAGES.keySet();
    Scripts scripts = Scripts.compile(names.stream().map(name -> Shell.home().resolve(name + ".java")).toList(),
            Files.createTempDirectory("fuzz"));
    IO.println("script       seconds  heap before, after  replies");
    for (String name : names) {
        Fuzzer fuzzer = new Fuzzer(scripts, name);
        long start = System.nanoTime();
        fuzzer.run(lines / 10, 1);
        double before = usedMegabytes();
        fuzzer.run(lines - lines / 10, 1 + lines);
        double seconds = (System.nanoTime() - start) / 1e9;
        IO.println("%-11s  %7.1f  %6.1f, %6.1f MB  %s".formatted(name, seconds, before, usedMegabytes(),
                fuzzer.replies()));
    }
}

double usedMegabytes() {
    System.gc();
    System.gc(); // the first one finds the threads of dead nodes, and the second what they held
    return (Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()) / 1e6;
}
