package bench.report.explain.txn;

import module java.base;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.check.elle.Mop;
import bench.history.Op;
import bench.history.format.Json;
import bench.report.explain.Run;

/** Says what each of a few transactions did, where and when, and only with the keys that matter to several of them. */
final class TxnFormatter {

    private static final int MAX_STEPS = 5;

    private final Run run;
    /** By transaction, its number: the first one to begin is T1. */
    private final Map<Op, Integer> numbers = new LinkedHashMap<>();
    private final Predicate<Mop> matters;

    /** @param txns the ends of the transactions */
    TxnFormatter(Run run, List<Op> txns) {
        this(run, txns, of(shared(txns)));
    }

    /** @param matters which steps to tell of; all of a transaction that has none */
    TxnFormatter(Run run, List<Op> txns, Predicate<Mop> matters) {
        this.run = run;
        this.matters = matters;
        txns.stream().sorted(Comparator.comparing(op -> run.history.invocationOf(op).index()))
                .forEach(op -> numbers.put(op, numbers.size() + 1));
    }

    private static Predicate<Mop> of(Set<Object> keys) {
        return step -> keys.contains(step.key());
    }

    /** The keys that several of them use, or one of them several times, and at least one of them writes. */
    private static Set<Object> shared(List<Op> txns) {
        Map<Object, List<Op>> users = new HashMap<>();
        Set<Object> written = new HashSet<>();
        txns.forEach(op -> Mop.all(op.value()).forEach(step -> {
            List<Op> ofKey = users.computeIfAbsent(step.key(), _ -> new ArrayList<>());
            if (txns.size() == 1 || !ofKey.contains(op)) {
                ofKey.add(op);
            }
            if (!step.isRead()) {
                written.add(step.key());
            }
        }));
        written.removeIf(key -> users.get(key).size() == 1);
        return written;
    }

    String name(Op txn) {
        return "T" + numbers.get(txn);
    }

    /** A sentence for each, in their order. */
    List<String> sentences() {
        return numbers.keySet().stream().map(op -> sentence(op, null)).toList();
    }

    /**
     * Such as {@code At 0.95 s T2 read key 5 = 3, but still key 7 = null, on n1.}
     *
     * @param missed a key of which it read an old value; or null
     */
    String sentence(Op txn, Object missed) {
        String time = Times.seconds(txn.time());
        String what = steps(txn, missed);
        String where = run.nodeOf(txn);
        return txn.isOk() ? "At %s %s %s on %s.".formatted(time, name(txn), what, where)
                : txn.isFail() ? "%s %s on %s, but failed at %s%s.".formatted(name(txn), what, where, time,
                        Phrases.because(txn).replace(", which got", " with"))
                : "%s perhaps %s on %s; it had no answer at %s.".formatted(name(txn), what, where, time);
    }

    private String steps(Op txn, Object missed) {
        List<Mop> all = Mop.all(txn.value());
        List<Mop> some = all.stream().filter(matters).filter(step -> txn.isOk() || !step.isRead()).toList();
        List<Mop> told = (some.isEmpty() ? all : some).stream().distinct().toList();
        StringBuilder text = new StringBuilder();
        String verb = "";
        for (Mop step : told.subList(0, Math.min(told.size(), MAX_STEPS))) {
            boolean isMissed = missed != null && step.isRead() && step.key().equals(missed);
            String joint = text.isEmpty() ? "" : isMissed ? ", but " : verb(step).equals(verb) ? " and " : ", then ";
            text.append(joint).append(verb(step).equals(verb) ? "" : verb(step) + " ")
                    .append(isMissed ? "still " : "").append(object(step));
            verb = verb(step);
        }
        return text + (told.size() > MAX_STEPS ? " …" : "");
    }

    private static boolean isAppend(Mop step) {
        return step.f().name().equals("append");
    }

    private static String verb(Mop step) {
        return step.isRead() ? "read" : isAppend(step) ? "appended" : "wrote";
    }

    private static String object(Mop step) {
        return isAppend(step) ? "%s to key %s".formatted(Json.write(step.value()), Json.write(step.key()))
                : "key %s = %s".formatted(Json.write(step.key()), Phrases.brief(step.value()));
    }
}
