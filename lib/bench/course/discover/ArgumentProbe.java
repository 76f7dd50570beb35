package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;
import bench.course.OwnTest;
import bench.program.Program.GoPackage;
import bench.program.discover.ProgramFinder.Found;

/**
 * Finds the arguments with which a program chooses its workload, as in {@code node broadcast} or {@code main.py -w
 * echo}. It tries only names of workloads and levels, which it takes from the program's source and its usage message.
 */
record ArgumentProbe(Context context, Found program, WorkloadProbe probe) {

    /** How a source reads its arguments, and how a program without a source here says that one is missing. */
    private static final Pattern READS_ARGUMENTS =
            Pattern.compile(
                    "(?i)\\b(argv|argparse|os\\.args|flag\\.string"
                            + "|env::args|deno\\.args|args\\[0]|usage:|index ?out ?of|ArrayIndexOutOfBounds)");

    private static final Pattern LITERAL = Pattern.compile("(?<=[\"'])[\\w-]{1,40}(?=[\"'])");
    private static final Pattern WORD = Pattern.compile("[\\w-]{2,40}");

    /** Any other option might name a file to write. Go's package flag declares them without their hyphens. */
    private static final Pattern OPTION = Pattern.compile("-w|(--?)?(workload|challenge|mode)|--?type");

    /** A shorter beginning of a workload's name than {@code uniq} may be any word. */
    private static final int SHORTEST_ABBREVIATION = 4;

    private static final int SOURCE_BYTES = 1 << 20;

    /**
     * Returns the program once for each argument that works, with the workload that the argument chooses.
     *
     * @param usage what the program prints when it gets no argument
     */
    Map<Found, String> variants(String usage) throws IOException, InterruptedException {
        String source = source();
        if (!READS_ARGUMENTS.matcher(source + usage).find()) {
            return Map.of();
        }
        List<String> words =
                Stream.concat(LITERAL.matcher(source).results(), WORD.matcher(usage).results())
                        .map(MatchResult::group)
                        .toList();
        Map<String, String> workloads = workloadsByName(words);
        List<List<String>> options =
                Stream.concat(
                                words.stream()
                                        .filter(OPTION.asMatchPredicate())
                                        .map(word -> List.of(word.startsWith("-") ? word : "--" + word)),
                                Stream.of(List.<String>of()))
                        .distinct()
                        .toList();
        for (List<String> option : options) {
            Map<Found, String> variants = tryEach(option, workloads);
            if (!variants.isEmpty()) {
                return variants;
            }
        }
        return Map.of();
    }

    private String source() throws IOException {
        Path main = program.source();
        StringBuilder text = new StringBuilder();
        for (Path file : Files.isDirectory(main) ? GoPackage.filesIn(main) : List.of(main)) {
            String head = LenientText.head(file, SOURCE_BYTES);
            text.append(head.contains("\0") ? "" : head).append('\n'); // a binary has too many strings to try
        }
        return text.toString();
    }

    /** The workload that each of these words names, and Maelstrom's own names. */
    private Map<String, String> workloadsByName(List<String> words) throws IOException {
        Map<String, String> workloads = new LinkedHashMap<>();
        for (String word : Stream.concat(words.stream(), WorkloadProbe.WORKLOADS.stream()).distinct().toList()) {
            if (!word.startsWith("-") && !word.endsWith("_ok")) {
                OwnTest.workloadInName(context.home(), Path.of(word))
                        .or(() -> abbreviatedBy(word))
                        .filter(WorkloadProbe.WORKLOADS::contains)
                        .ifPresent(workload -> workloads.put(word, workload));
            }
        }
        return workloads;
    }

    private static Optional<String> abbreviatedBy(String word) {
        return WorkloadProbe.WORKLOADS.stream()
                .filter(workload -> word.length() >= SHORTEST_ABBREVIATION && workload.startsWith(word))
                .findFirst();
    }

    private Map<Found, String> tryEach(List<String> option, Map<String, String> workloads) throws InterruptedException {
        List<List<String>> attempts =
                workloads.keySet().stream()
                        .map(name -> Stream.concat(option.stream(), Stream.of(name)).toList())
                        .toList();
        Iterator<Boolean> works =
                WorkloadProbe.inParallel(
                                context,
                                "trying arguments",
                                attempts.stream()
                                        .<Callable<Boolean>>map(each ->
                                                () -> probe.withArguments(each).serves(workloads.get(each.getLast())))
                                        .toList())
                        .iterator();
        Map<Found, String> variants = new LinkedHashMap<>();
        Set<String> spellings = new HashSet<>();
        for (List<String> arguments : attempts) {
            String name = arguments.getLast();
            if (works.next() && spellings.add(name.toLowerCase(Locale.ROOT).replaceAll("[-_]", ""))) {
                variants.put(program.withArguments(arguments), workloads.get(name));
            }
        }
        return variants;
    }
}
