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

    private static final String MAP_VALUES_STEP = "{}";

    /** The way from the root to this field, without positions in lists, such as {@code .gossip.log[][]}. */
    private final String path;

    private final Map<String, BodyField> membersByName = new HashMap<>();
    private final Map<Integer, BodyField> tupleItemsByIndex = new HashMap<>();

    // Each is null until it is first needed.
    private BodyField mapValues;
    private BodyField listItems;

    private boolean isRefuted;
    private boolean isReliedOn;
    private boolean looksLikeVersionVector;

    /** Creates the root of a tree. */
    BodyField() {
        this("");
    }

    private BodyField(String path) {
        this.path = path;
    }

    /** Returns the field of an object's member, such as {@code round} in {@code {"round":3}}. */
    BodyField member(String name) {
        return membersByName.computeIfAbsent(name, _ -> new BodyField(path + "." + name));
    }

    /** Returns the field that all values of a map share, such as 3 and 4 in {@code {"n1":3,"n2":4}}. */
    BodyField mapValues() {
        if (mapValues == null) {
            mapValues = new BodyField(path + MAP_VALUES_STEP);
        }
        return mapValues;
    }

    /** Returns the field of one position in a tuple, such as the version in {@code [value, version]}. */
    BodyField tupleItem(int index) {
        return tupleItemsByIndex.computeIfAbsent(index, _ -> new BodyField(path + "[]"));
    }

    /** Returns the field that all items of a list share. */
    BodyField listItems() {
        if (listItems == null) {
            listItems = new BodyField(path + "[]");
        }
        return listItems;
    }

    /**
     * Whether two fields are equal, or differ only by positions in lists. What looks like a tuple may be a plain list,
     * in which a value has no fixed position: 7 is first in {@code [[7]]}, and second in {@code [[6,7]]}.
     */
    boolean isSameExceptForPosition(BodyField other) {
        return path.equals(other.path);
    }

    /**
     * Notes that a body has the same value twice in a row in this field. If the field is the values of a map, as in
     * {@code {"n1":1,"n2":1}}, it probably is a version vector. A list is not suspect: naive nodes send duplicates.
     */
    void noteRepeatedValue() {
        looksLikeVersionVector = path.endsWith(MAP_VALUES_STEP);
    }

    boolean looksLikeVersionVector() {
        return looksLikeVersionVector;
    }

    /** Whether this is an item of a list, as opposed to a field with a name of its own. */
    boolean isInList() {
        return path.endsWith("[]");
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
