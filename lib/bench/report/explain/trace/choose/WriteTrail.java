package bench.report.explain.trace.choose;

import module java.base;
import bench.base.text.Nouns;
import bench.engine.replay.FieldPath;
import bench.engine.replay.Snapshot;
import bench.engine.replay.Turn.Effect;
import bench.report.explain.trace.timeline.Entry;

/**
 * Where a {@link MissedWrite}, a write that a later read should have seen, appeared in the fields of nodes, and where
 * it disappeared from them. {@link WriteTracker} finds these places.
 *
 * <p>The trail lets a trace say, for example: "The value 7, with key 2, appears in n0.log (step 4). It disappears from
 * n0.log (step 9)."
 */
public final class WriteTrail {
    /** The most gains, and the most losses, that are named. Enough for a log and a table on each of three nodes. */
    private static final int MAX_PLACES = 6;

    private final MissedWrite write;

    /** The first changes that put the write into a field. */
    private final List<Move> firstGains;

    /** The last changes that removed the write from a field for good. */
    private final List<Move> lastLosses;

    /**
     * A change that puts the write into a field, or removes it.
     *
     * @param element the text of the value, or of the collection's element, that contains the write
     * @param entries the event that made the change, and those that a reader needs to understand it
     */
    record Move(Effect effect, String element, List<Entry> entries) {

        /** Returns the path of the field, such as {@code n0.log}. */
        FieldPath field() {
            return effect.subject();
        }
    }

    /** Keeps as many of these gains and losses, which are in order, as a sentence can name. */
    WriteTrail(MissedWrite write, List<Move> gains, List<Move> losses) {
        this.write = write;
        this.firstGains = gains.subList(0, Math.min(MAX_PLACES, gains.size()));
        this.lastLosses = losses.subList(Math.max(0, losses.size() - MAX_PLACES), losses.size());
    }

    private Stream<Move> namedMoves() {
        return Stream.concat(firstGains.stream(), lastLosses.stream());
    }

    /** Returns the events that a trace needs in order to show where the write was stored and lost. */
    public List<Entry> entries() {
        return namedMoves().flatMap(move -> move.entries.stream()).toList();
    }

    /** Returns the text of an effect. If that text was shortened and lacks the write, the write's element is added. */
    public String textOf(Effect effect) {
        String omittedElements =
                namedMoves()
                        .filter(move -> move.effect == effect)
                        .map(move -> Snapshot.brief(move.element))
                        .filter(element -> !effect.text().contains(element))
                        .map(" (among them %s)"::formatted)
                        .collect(Collectors.joining());
        return effect.text() + omittedElements;
    }

    /** Returns when the write was requested. */
    public long beginNanos() {
        return write.operation().time();
    }

    /**
     * Returns up to two sentences, which name the steps in which the write was stored and lost.
     *
     * @param effectsByStep the effects of each step of the trace
     */
    public List<String> sentences(List<List<Effect>> effectsByStep) {
        List<String> storedAt = describePlaces(firstGains, effectsByStep);
        List<String> lostAt = describePlaces(lastLosses, effectsByStep);

        List<String> sentences = new ArrayList<>();
        if (!storedAt.isEmpty()) {
            sentences.add("%s appears in %s.".formatted(write.asSubject(), Nouns.list(storedAt)));
            if (!lostAt.isEmpty()) {
                sentences.add("It disappears from %s.".formatted(Nouns.list(lostAt)));
            }
        }
        return sentences;
    }

    /** Returns a phrase such as {@code n0.log (step 4)} for each move that a step of the trace shows. */
    private static List<String> describePlaces(List<Move> moves, List<List<Effect>> effectsByStep) {
        List<String> places = new ArrayList<>();
        for (Move move : moves) {
            for (int i = 0; i < effectsByStep.size(); i++) {
                // Compared by identity, because other steps may make an equal change.
                if (effectsByStep.get(i).stream().anyMatch(effect -> effect == move.effect)) {
                    places.add("%s (step %d)".formatted(move.field(), i + 1));
                }
            }
        }
        return places;
    }
}
