package bench.check;

import module java.base;
import bench.base.text.Nouns;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;
import bench.history.format.Keyword;

/**
 * Checks a set that only grows by following each element through all reads. This is Jepsen's {@code set-full} for sets
 * that need not be linearizable. An element is <em>known</em> from its acknowledgement, or from the end of the first
 * read that contains it. It is <em>stable</em> if the read that began last contains it; <em>lost</em> if that read does
 * not and began after the element was known; otherwise <em>never read</em>. A lost element makes the history invalid.
 * If no element is stable, the verdict is unknown.
 *
 * @param add the name of the operation that adds an element, such as {@code "broadcast"}
 */
public record SetFull(String add) implements Checker {

    private static final List<Number> QUANTILES = List.of(0, 0.5, 0.95, 0.99, 1);
    private static final int WORST_SHOWN = 8;

    @Override
    public Verdict check(History history) {
        List<Element> elements = elements(history);
        List<Element> stable = those(Outcome.STABLE, elements);
        List<Element> lost = those(Outcome.LOST, elements);
        List<Element> stale = stable.stream().filter(element -> element.latencyMillis(element.lastAbsent) > 0).toList();

        Map<Keyword, Object> details = Keyword.map("attempt-count", elements.size(), "stable-count", stable.size());
        putElements(details, "lost", lost);
        putElements(details, "never-read", those(Outcome.NEVER_READ, elements));
        putElements(details, "stale", stale);
        details.put(Keyword.of("worst-stale"), stale.reversed().stream()
                .sorted(Comparator.<Element>comparingLong(each -> each.latencyMillis(each.lastAbsent)).reversed())
                .limit(WORST_SHOWN).map(SetFull::stale).toList());
        putQuantiles(details, "stable-latencies",
                stable.stream().mapToLong(each -> each.latencyMillis(each.lastAbsent)));
        putQuantiles(details, "lost-latencies",
                lost.stream().mapToLong(each -> each.latencyMillis(each.lastPresent)));
        // Jepsen tries to count elements that one read contains twice, but its code never finds any.
        details.put(Keyword.of("duplicated-count"), 0);
        details.put(Keyword.of("duplicated"), Map.of());

        if (lost.isEmpty() && stable.isEmpty()) {
            return Verdict.unknown(details, "Of %s, none was ever read back.".formatted(
                    Nouns.count(elements.size(), "element")));
        }
        return Verdict.of(details, lost.isEmpty() ? List.of() : List.of(violation(history, lost)));
    }

    /** Whether a verdict is that of this checker on a history in which no element is stable. */
    public static boolean hasNoStableElement(Verdict verdict) {
        return Integer.valueOf(0).equals(verdict.fields().get("stable-count"));
    }

    private static List<Element> those(Outcome outcome, List<Element> elements) {
        return elements.stream().filter(element -> element.outcome() == outcome).toList();
    }

    private static void putElements(Map<Keyword, Object> details, String name, List<Element> elements) {
        details.put(Keyword.of(name + "-count"), elements.size());
        details.put(Keyword.of(name), elements.stream().map(element -> element.value).toList());
    }

    private static Map<Keyword, Object> stale(Element element) {
        return Keyword.map("element", element.value, "outcome", Keyword.of("stable"),
                "stable-latency", element.latencyMillis(element.lastAbsent), "lost-latency", null,
                "known", element.known, "last-absent", element.lastAbsent);
    }

    private static void putQuantiles(Map<Keyword, Object> details, String name, LongStream latencies) {
        long[] sorted = latencies.sorted().toArray();
        if (sorted.length > 0) {
            Map<Number, Long> quantiles = new LinkedHashMap<>();
            QUANTILES.forEach(quantile -> quantiles.put(quantile,
                    sorted[Math.min(sorted.length - 1, (int) (sorted.length * quantile.doubleValue()))]));
            details.put(Keyword.of(name), quantiles);
        }
    }

    private static Violation violation(History history, List<Element> lost) {
        Element element = lost.getFirst();
        String misread = TypeMismatch.findLookalike(element.value, history.completionOf(element.lastAbsent).elements())
                .map(read -> ": reads have " + Json.write(read) + TypeMismatch.remark(element.value, read)).orElse("");
        return new Violation("lost", List.of(element.value), List.of(element.known, element.lastAbsent),
                clients -> clients.areTraced() ? List.of("The value %s is lost: the last read, by %s, misses it%s."
                        .formatted(Json.write(element.value), clients.at(element.lastAbsent), misread))
                        : List.of("The value %s is lost%s.".formatted(Json.write(element.value), misread),
                        element.known.f().equals("read")
                                ? "%s read it.".formatted(clients.at(element.known))
                                : "%s got an acknowledgement for it.".formatted(clients.at(element.known)),
                        "%s began a read that misses it%s.".formatted(clients.at(element.lastAbsent),
                                element.lastPresent == null ? ", and so does every other read"
                                        : ", later than any read that has it")),
                Violation.Others.after(lost.stream().map(each -> each.value).toList(), "value"))
                .missing(MissedWrite.ofElement(history, element.value, element.lastAbsent));
    }

    /** All elements in their order, each with its life. One that is added again starts over. */
    private List<Element> elements(History history) {
        Map<Object, Element> elements = new LinkedHashMap<>();
        for (Op op : history.ops()) {
            if (op.f().equals(add) && op.isInvoke()) {
                elements.put(op.value(), new Element(op.value()));
            } else if (op.f().equals(add) && op.isOk()) {
                elements.get(op.value()).prove(op);
            } else if (op.f().equals("read") && op.isOk()) {
                op.elements().stream().map(elements::get).filter(Objects::nonNull)
                        .forEach(each -> each.lastReader = op);
                Op begin = history.invocationOf(op);
                elements.values().forEach(element -> element.read(begin, op));
            }
        }
        return elements.keySet().stream().sorted().map(elements::get).toList();
    }

    /** The fate of an element, in Jepsen's words. */
    private enum Outcome {
        STABLE, LOST, NEVER_READ
    }

    /** The life of an element. An operation is null if there is none. */
    private static final class Element {

        private final Object value;
        /** The operation whose end proves that the element exists. */
        private Op known;
        /** The invocation of the last read to begin that contains the element. */
        private Op lastPresent;
        /** The invocation of the last read to begin that misses it. */
        private Op lastAbsent;
        /** The end of the last read to end that contains it. */
        private Op lastReader;

        Element(Object value) {
            this.value = value;
        }

        void prove(Op end) {
            known = known == null ? end : known;
        }

        void read(Op begin, Op end) {
            if (lastReader == end) {
                prove(end);
                lastPresent = indexOf(lastPresent) < begin.index() ? begin : lastPresent;
            } else {
                lastAbsent = indexOf(lastAbsent) < begin.index() ? begin : lastAbsent;
            }
        }

        Outcome outcome() {
            int present = indexOf(lastPresent);
            int absent = indexOf(lastAbsent);
            if (absent < present) {
                return Outcome.STABLE;
            }
            // A read that overlaps the addition may rightly miss it, and an unknown element need not exist.
            return present < absent && known != null && known.index() < absent ? Outcome.LOST : Outcome.NEVER_READ;
        }

        private static int indexOf(Op op) {
            return op == null ? -1 : op.index();
        }

        /** The time from when it was known until the last of some reads began; at least 0. */
        long latencyMillis(Op last) {
            long lastTime = last == null ? 0 : last.time() + 1;
            return TimeUnit.NANOSECONDS.toMillis(Math.max(0, lastTime - known.time()));
        }
    }
}
