package bench.check.elle;

import module java.base;
import bench.check.Checker;
import bench.check.Phrases;
import bench.check.Verdict;
import bench.check.elle.Txn.Version;
import bench.history.History;
import bench.history.format.Json;
import bench.history.format.Keyword;

/**
 * Judges transactions that read lists and append to them, like Elle's list-append checker. Every element is appended to
 * a key at most once, so the lists that were read show the order of all appends.
 *
 * @param models the consistency models that a history must satisfy, by the names in {@link ConsistencyModels}
 */
public record ListAppend(List<String> models) implements Checker {

    public ListAppend {
        models.forEach(ConsistencyModels::canonical);
    }

    @Override
    public Verdict check(History history) {
        List<Txn> txns = Txn.of(history);
        Lists lists = new Lists(txns);
        Findings findings = new Findings(history);
        ListAnomalies anomalies = new ListAnomalies(txns, lists, findings, new TxnAnomalies.Writers(txns));
        String flaw = anomalies.flaw();
        if (flaw != null) {
            return Verdict.unknown(Keyword.map("error", flaw), flaw);
        }
        anomalies.find();
        TxnAnomalies.findLostUpdates(txns, findings);
        new Cycles(models, history, txns, lists, findings).find();
        return findings.verdict(models).with(TxnAnomalies.otherSteps(txns));
    }

    /** Finds what needs no cycle: internal, future-read, G1a, G1b, and lists that contradict each other. */
    private record ListAnomalies(List<Txn> txns, Lists lists, Findings findings, TxnAnomalies.Writers writers) {

        /** The reason why this history cannot be judged, or null if it can. */
        String flaw() {
            Set<Version> asked = new HashSet<>();
            for (Txn txn : txns) {
                for (Mop mop : txn.asked()) {
                    if (!mop.isRead() && !asked.add(mop.version())) {
                        return "The element %s was appended to key %s more than once.".formatted(
                                Json.write(mop.value()), Json.write(mop.key()));
                    }
                }
            }
            for (var entry : lists.byKey.entrySet()) {
                for (Object element : entry.getValue().previous.keySet()) {
                    if (!writers.all.containsKey(new Version(entry.getKey(), element))) {
                        return "Key %s was read with %s in it, which nobody appended.".formatted(
                                Json.write(entry.getKey()), Json.write(element));
                    }
                }
            }
            return unansweredAppend();
        }

        /**
         * If nobody read a key and a single event appends to it, Elle takes that append for the order of the key. If
         * the event is a request and its reply leaves the append out, Elle finds no transaction that appended. A key
         * that somebody read is not like that, because what was read has an appender.
         */
        private String unansweredAppend() {
            Map<Object, List<Object>> appends = new LinkedHashMap<>();
            for (Txn txn : txns) {
                Stream.concat(txn.asked().stream(), txn.mops().stream()).filter(mop -> !mop.isRead()).forEach(mop ->
                        appends.computeIfAbsent(mop.key(), _ -> new ArrayList<>(2)).add(mop.value()));
            }
            return appends.entrySet().stream()
                    .filter(each -> each.getValue().size() == 1)
                    .filter(each -> !writers.all.containsKey(new Version(each.getKey(), each.getValue().getFirst())))
                    .map(each -> "A reply leaves out that %s was to be appended to key %s, and nobody read that key."
                            .formatted(Json.write(each.getValue().getFirst()), Json.write(each.getKey())))
                    .findFirst().orElse(null);
        }

        void find() {
            for (Txn txn : txns) {
                if (txn.isOk()) {
                    findInternal(txn);
                    findFutureRead(txn);
                    txn.mops().stream().filter(Mop::isRead).forEach(read -> {
                        findAborted(read, txn);
                        findIntermediate(read, txn);
                        findDuplicates(read, txn);
                    });
                }
            }
            lists.byKey.forEach((key, list) -> {
                findIncompatibleOrder(key, list.reads);
                findDirtyUpdates(key, list.previous.keySet());
            });
        }

        private void findInternal(Txn txn) {
            Map<Object, ExpectedList> states = new HashMap<>();
            for (Mop mop : txn.mops()) {
                ExpectedList expected = states.getOrDefault(mop.key(), ExpectedList.ANY);
                if (!mop.isRead()) {
                    states.put(mop.key(), expected.plus(mop.value()));
                    continue;
                }
                if (!expected.allows(mop)) {
                    findings.add("internal", () -> Findings.Example.of(List.of(txn),
                            "T1 read key %s = %s, but after its earlier micro-operations it should %s %s".formatted(
                                    Json.write(mop.key()), Json.write(mop.value()),
                                    expected.isAll() ? "be" : "end with", Json.write(expected.tail())),
                            "op", txn.completion(), "mop", mop.toList(), "expected", expected.tail()));
                    return;
                }
                states.put(mop.key(), ExpectedList.after(mop));
            }
        }

        private void findFutureRead(Txn txn) {
            for (int i = 0; i < txn.mops().size(); i++) {
                Mop append = txn.mops().get(i);
                Optional<Mop> sight = append.isRead() ? Optional.empty() : txn.mops().subList(0, i).stream()
                        .filter(mop -> mop.isRead() && mop.key().equals(append.key()))
                        .filter(read -> Collections.frequency(Lists.elements(read), append.value()) > 0)
                        .findFirst();
                if (sight.isPresent()) {
                    findings.add("future-read", () -> Findings.Example.of(List.of(txn),
                            "T1 read %s in key %s before it appended it".formatted(
                                    Json.write(append.value()), Json.write(append.key())),
                            "op", txn.completion(), "mop", sight.get().toList(), "element", append.value()));
                    return;
                }
            }
        }

        private void findAborted(Mop read, Txn reader) {
            for (Object element : Lists.elements(read)) {
                Txn writer = writers.failed.get(new Version(read.key(), element));
                if (writer != null) {
                    addRead("G1a", "which T1 appended before it failed", read, element, writer, reader);
                }
            }
        }

        private void findIntermediate(Mop read, Txn reader) {
            Object last = Lists.lastOf(Lists.elements(read));
            Txn writer = writers.ofIntermediate(new Version(read.key(), last), reader);
            if (writer != null) {
                addRead("G1b", "but missed what T1 appended right after it", read, last, writer, reader);
            }
        }

        private void addRead(String anomaly, String what, Mop read, Object element, Txn writer, Txn reader) {
            findings.add(anomaly, () -> Findings.Example.of(List.of(writer, reader),
                    "T2 read %s in key %s, %s".formatted(Json.write(element), Json.write(read.key()), what),
                    "op", reader.completion(), "mop", read.toList(), "writer", writer.completion(),
                    "element", element));
        }

        private void findDuplicates(Mop read, Txn reader) {
            Map<Object, Integer> counts = new LinkedHashMap<>();
            Lists.elements(read).forEach(element -> counts.merge(element, 1, Integer::sum));
            counts.values().removeIf(count -> count == 1);
            if (!counts.isEmpty()) {
                findings.add("duplicate-elements", () -> Findings.Example.of(List.of(reader),
                        "T1 read key %s = %s, although each element was appended at most once".formatted(
                                Json.write(read.key()), Phrases.brief(read.value())),
                        "op", reader.completion(), "mop", read.toList(), "duplicates", counts));
            }
        }

        /** Every read of a key must begin with each shorter read of it. */
        private void findIncompatibleOrder(Object key, Set<List<?>> reads) {
            List<List<?>> byLength = reads.stream().sorted(Comparator.comparingInt(List::size)).toList();
            for (int i = 1; i < byLength.size(); i++) {
                List<?> shorter = byLength.get(i - 1);
                List<?> longer = byLength.get(i);
                if (!longer.subList(0, shorter.size()).equals(shorter)) {
                    findings.add("incompatible-order", () -> Findings.Example.of(List.of(),
                            _ -> List.of("Key %s was read as %s and as %s.".formatted(Json.write(key),
                                    Phrases.brief(shorter), Phrases.brief(longer))),
                            "key", key, "values", List.of(shorter, longer)));
                    return;
                }
            }
        }

        /** No element of a successful transaction may follow an element of a failed one. */
        private void findDirtyUpdates(Object key, Set<Object> order) {
            Txn failed = null;
            for (Object element : order) {
                Txn writer = writers.all.get(new Version(key, element));
                if (writer.isFail() && failed == null) {
                    failed = writer;
                } else if (writer.isOk()) {
                    if (failed != null) {
                        addDirtyUpdate(key, element, failed, writer);
                    }
                    failed = null;
                }
            }
        }

        private void addDirtyUpdate(Object key, Object element, Txn failed, Txn writer) {
            findings.add("dirty-update", () -> Findings.Example.of(List.of(failed, writer),
                    "In key %s, T2's element %s comes after one that T1 appended, and T1 failed".formatted(
                            Json.write(key), Json.write(element)),
                    "key", key, "txns", List.of(failed.completion(), writer.completion())));
        }

        /** What a transaction must find after its own steps: a list that ends with these elements, or only these. */
        private record ExpectedList(boolean isAll, List<?> tail) {

            /** Before its first step. */
            static final ExpectedList ANY = new ExpectedList(false, List.of());

            /** A later read must find nothing, either, since Elle 0.2.7. That may be an empty list. */
            private static final ExpectedList AFTER_NIL = new ExpectedList(true, List.of());

            static ExpectedList after(Mop read) {
                return read.value() == null ? AFTER_NIL : new ExpectedList(true, Lists.elements(read));
            }

            /** What it must find once it has appended this element, too. */
            ExpectedList plus(Object element) {
                List<Object> longer = new ArrayList<>(tail);
                longer.add(element);
                return new ExpectedList(isAll, longer);
            }

            boolean allows(Mop read) {
                if (this == AFTER_NIL) {
                    return Lists.elements(read).isEmpty();
                }
                if (isAll) {
                    return tail.equals(read.value());
                }
                List<?> elements = Lists.elements(read);
                int prefix = elements.size() - tail.size();
                return prefix >= 0 && elements.subList(prefix, elements.size()).equals(tail);
            }
        }
    }
}
