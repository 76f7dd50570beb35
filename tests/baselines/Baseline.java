import module java.base;

/**
 * The known misses of a measuring tool, so that it fails only on a step back: a miss that is new, or more frequent.
 * The file has a line for each subject that was measured, and below it how often it had each miss:
 *
 * <pre>
 * ids_by_the_clock.java, 2
 *     3 passes the search
 * </pre>
 *
 * <p>A line that is indented once more gives the reason for the miss above it. Somebody writes it by hand, and it stays
 * for as long as that miss does.
 *
 * <p>Each subject is compared and rewritten by itself, so a tool may measure any of them. Neither text may hold a line
 * number or a time.
 */
final class Baseline {

    private static final String INDENT = "    ";

    private final Path file;
    private final boolean isRewriting;
    private final List<String> stepsBack = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /** By subject and miss. */
    private final Map<List<String>, String> reasons = new HashMap<>();

    private int subjects;
    private boolean hasUncomparedMisses;

    Baseline(Path file, boolean isRewriting) {
        this.file = file;
        this.isRewriting = isRewriting;
    }

    /** The baseline of this name in tests/baselines. {@code REWRITE=1} rewrites it. */
    static Baseline named(String name) {
        return new Baseline(Shell.home().resolve("tests/baselines/" + name + ".txt"), TestSwitch.REWRITE.isOnForTool());
    }

    void add(String subject, List<String> misses) throws IOException {
        add(subject, misses, List.of());
    }

    /**
     * Compares all misses of a subject with the recorded ones, or records them.
     *
     * @param undecided misses that a timeout may have hidden. They are no step back, but they are recorded, because a
     *                  faster machine may have them
     */
    void add(String subject, List<String> misses, List<String> undecided) throws IOException {
        SortedMap<String, Map<String, Long>> recorded = read();
        Map<String, Long> possible = count(Stream.concat(misses.stream(), undecided.stream()));
        if (isRewriting) {
            recorded.put(subject, possible);
            write(recorded);
        } else if (!recorded.containsKey(subject)) {
            notes.add("Not in the baseline, so not compared: " + subject);
            hasUncomparedMisses |= !misses.isEmpty();
            return;
        }
        subjects++;
        Map<String, Long> known = recorded.get(subject);
        count(misses.stream())
                .forEach((miss, now) -> {
                    long before = known.getOrDefault(miss, 0L);
                    if (now > before) {
                        stepsBack.add("Regression: %s: %s (now %d, recorded %d)".formatted(subject, miss, now, before));
                    }
                });
        if (total(possible) < total(known)) {
            notes.add("Fewer misses than recorded: " + subject);
        }
    }

    /** Prints what differs from the baseline, and returns the exit status: 1 for a step back, 2 if unknown. */
    int report(Consumer<String> out) {
        notes.forEach(out);
        stepsBack.forEach(out);
        out.accept(
                isRewriting
                        ? "Subjects written to %s: %d. Read the diff.".formatted(file, subjects)
                        : "Subjects compared with %s: %d. Regressions: %d."
                                .formatted(file, subjects, stepsBack.size()));
        if (!stepsBack.isEmpty()) {
            return 1;
        }
        return hasUncomparedMisses ? 2 : 0;
    }

    private static Map<String, Long> count(Stream<String> misses) {
        return misses.collect(Collectors.groupingBy(miss -> miss, TreeMap::new, Collectors.counting()));
    }

    private static long total(Map<String, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    private SortedMap<String, Map<String, Long>> read() throws IOException {
        SequencedMap<String, Map<String, Long>> recorded = new LinkedHashMap<>();
        String lastMiss = "";
        for (String line : isRewriting && !Files.exists(file) ? List.<String>of() : Files.readAllLines(file)) {
            if (line.startsWith(INDENT + INDENT)) {
                reasons.put(List.of(recorded.lastEntry().getKey(), lastMiss), line.strip());
            } else if (line.startsWith(INDENT)) {
                String[] countAndMiss = line.strip().split(" ", 2);
                lastMiss = countAndMiss[1];
                recorded.lastEntry().getValue().put(lastMiss, Long.valueOf(countAndMiss[0]));
            } else {
                recorded.put(line, new TreeMap<>());
            }
        }
        return new TreeMap<>(recorded);
    }

    private void write(SortedMap<String, Map<String, Long>> recorded) throws IOException {
        StringBuilder text = new StringBuilder();
        recorded.forEach((subject, misses) -> {
            text.append(subject + "\n");
            misses.forEach((miss, count) -> {
                text.append(INDENT + count + " " + miss + "\n");
                if (reasons.containsKey(List.of(subject, miss))) {
                    text.append(INDENT + INDENT + reasons.get(List.of(subject, miss)) + "\n");
                }
            });
        });
        Files.writeString(file, text);
    }
}
