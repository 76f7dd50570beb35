package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;
import bench.course.OwnTest;
import bench.program.Program.GoPackage;
import bench.program.discover.FoundProgram;

/**
 * Finds the command-line arguments that make a program serve a workload, as in {@code node broadcast} or
 * {@code main.py -w echo}.
 *
 * <p>It collects words from the program's source and usage message, starts the program with those that name a workload
 * or a level, and checks whether the program then answers that workload's requests.
 *
 * @param probe starts the program and sends it requests
 */
record ArgumentProbe(Context context, FoundProgram program, WorkloadProbe probe) {

    /**
     * Matches evidence that a program takes arguments: source code that reads them, such as {@code sys.argv}, or an
     * error that a missing argument causes, such as a usage message or an index out of bounds.
     */
    private static final Pattern READS_ARGUMENTS =
            Pattern.compile(
                    "(?i)\\b(argv|argparse|os\\.args|flag\\.string"
                            + "|env::args|deno\\.args|args\\[0]|usage:|index ?out ?of|ArrayIndexOutOfBounds)");

    /** Matches a single word between quotes in source code, such as the {@code echo} in {@code case "echo":}. */
    private static final Pattern QUOTED_WORD = Pattern.compile("(?<=[\"'])[\\w-]{1,40}(?=[\"'])");

    private static final Pattern USAGE_WORD = Pattern.compile("[\\w-]{2,40}");

    /**
     * Matches the options that are safe to try; any other option might name a file that the program then writes. The
     * hyphens are optional, because Go's {@code flag} package declares options without them.
     */
    private static final Pattern WORKLOAD_OPTION = Pattern.compile("-w|(--?)?(workload|challenge|mode)|--?type");

    /** A prefix such as {@code uniq} counts as a workload's name. A shorter prefix could be any other word. */
    private static final int MIN_ABBREVIATION_LENGTH = 4;

    /** How much of each source file is searched. The limit keeps a huge file from being read whole. */
    private static final int MAX_SOURCE_BYTES = 1 << 20;

    /**
     * Returns a variant of the program for each argument that works, mapped to the workload that the variant serves.
     *
     * @param usage what the program prints when it is started without arguments
     */
    Map<FoundProgram, String> findVariants(String usage) throws IOException, InterruptedException {
        String source = readSource();
        if (!READS_ARGUMENTS.matcher(source + usage).find()) {
            return Map.of();
        }

        List<String> words = new ArrayList<>(matchesOf(QUOTED_WORD, source));
        words.addAll(matchesOf(USAGE_WORD, usage));
        Map<String, String> workloadByName = workloadsNamedBy(words);

        for (List<String> prefix : prefixesToTry(words)) {
            Map<FoundProgram, String> variants = tryNamesAfter(prefix, workloadByName);
            if (!variants.isEmpty()) {
                return variants;
            }
        }
        return Map.of();
    }

    /** Returns the text of the program's main file, or of all files of a Go package. */
    private String readSource() throws IOException {
        Path main = program.source();
        List<Path> files = Files.isDirectory(main) ? GoPackage.filesIn(main) : List.of(main);

        StringBuilder text = new StringBuilder();
        for (Path file : files) {
            String content = LenientText.head(file, MAX_SOURCE_BYTES);
            boolean isBinary = content.contains("\0");
            if (!isBinary) { // a binary has too many strings to try
                text.append(content);
            }
            text.append('\n');
        }
        return text.toString();
    }

    private static List<String> matchesOf(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).toList();
    }

    /** Maps each word that names a workload to that workload. Maelstrom's own workload names are always included. */
    private Map<String, String> workloadsNamedBy(List<String> words) throws IOException {
        Set<String> names = new LinkedHashSet<>(words);
        names.addAll(WorkloadProbe.WORKLOADS);

        Map<String, String> workloadByName = new LinkedHashMap<>();
        for (String name : names) {
            boolean isOptionOrReplyType = name.startsWith("-") || name.endsWith("_ok");
            if (isOptionOrReplyType) {
                continue;
            }
            OwnTest.workloadInName(context.home(), Path.of(name))
                    .or(() -> workloadAbbreviatedBy(name))
                    .filter(WorkloadProbe.WORKLOADS::contains)
                    .ifPresent(workload -> workloadByName.put(name, workload));
        }
        return workloadByName;
    }

    private static Optional<String> workloadAbbreviatedBy(String word) {
        if (word.length() < MIN_ABBREVIATION_LENGTH) {
            return Optional.empty();
        }
        return WorkloadProbe.WORKLOADS.stream().filter(workload -> workload.startsWith(word)).findFirst();
    }

    /** Returns what may come before the workload's name: each suitable option among the words, and finally nothing. */
    private static Set<List<String>> prefixesToTry(List<String> words) {
        Set<List<String>> prefixes = new LinkedHashSet<>();
        for (String word : words) {
            if (WORKLOAD_OPTION.matcher(word).matches()) {
                String option = word.startsWith("-") ? word : "--" + word;
                prefixes.add(List.of(option));
            }
        }
        prefixes.add(List.of());
        return prefixes;
    }

    /**
     * Starts the program with the prefix followed by each name, and returns the variants that serve their workload. Of
     * several spellings that work, such as {@code unique-ids} and {@code unique_ids}, only the first is kept.
     */
    private Map<FoundProgram, String> tryNamesAfter(List<String> prefix, Map<String, String> workloadByName)
            throws InterruptedException {
        List<String> names = List.copyOf(workloadByName.keySet());
        ParallelProbes.Probe<String, Boolean> tryName =
                name -> probe.withArguments(append(prefix, name)).serves(workloadByName.get(name));
        List<Boolean> works = ParallelProbes.run(context, "trying arguments", names, tryName);

        Map<FoundProgram, String> variants = new LinkedHashMap<>();
        Set<String> keptNames = new HashSet<>();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            String normalized = name.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
            if (works.get(i) && !keptNames.contains(normalized)) {
                keptNames.add(normalized);
                variants.put(program.withArguments(append(prefix, name)), workloadByName.get(name));
            }
        }
        return variants;
    }

    private static List<String> append(List<String> arguments, String last) {
        return Stream.concat(arguments.stream(), Stream.of(last)).toList();
    }
}
