package bench.report.cost;

import module java.base;

/**
 * A place in the bodies of one type of message, such as "the items of {@code values} in {@code gossip}". Fields form a
 * tree, whose root has a member for each type of message.
 *
 * <p>A field is assumed to carry the values of a set workload until it is <em>refuted</em>. All passes over a journal
 * share one tree, so a refuted field stays refuted.
 */
final class BodyField {

    private final Map<String, BodyField> membersByName = new HashMap<>();
    private final Map<Integer, BodyField> tupleItemsByIndex = new HashMap<>();

    // Each is null until it is first needed.
    private BodyField mapValues;
    private BodyField listItems;

    private boolean isRefuted;
    private boolean isReliedOn;

    /** Returns the field of an object's member, such as {@code round} in {@code {"round":3}}. */
    BodyField member(String name) {
        return membersByName.computeIfAbsent(name, _ -> new BodyField());
    }

    /** Returns the field that all values of a map share, such as 3 and 4 in {@code {"n1":3,"n2":4}}. */
    BodyField mapValues() {
        if (mapValues == null) {
            mapValues = new BodyField();
        }
        return mapValues;
    }

    /** Returns the field of one position in a tuple, such as the version in {@code [value, version]}. */
    BodyField tupleItem(int index) {
        return tupleItemsByIndex.computeIfAbsent(index, _ -> new BodyField());
    }

    /** Returns the field that all items of a list share. */
    BodyField listItems() {
        if (listItems == null) {
            listItems = new BodyField();
        }
        return listItems;
    }

    boolean isRefuted() {
        return isRefuted;
    }

    void markRefuted() {
        isRefuted = true;
    }

    /**
     * Whether a pass has assumed that this field delivered a new value to a node. If the field is refuted later, that
     * pass must be repeated.
     */
    boolean isReliedOn() {
        return isReliedOn;
    }

    void markReliedOn() {
        isReliedOn = true;
    }
}
