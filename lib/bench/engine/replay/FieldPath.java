package bench.engine.replay;

import module java.base;

/**
 * Names a part of a node's state, such as {@code n0.pending["n1"]}.
 *
 * @param root  the node. What is no field, such as a file, has its whole name here, and no parts
 * @param parts the fields and map keys that lead from the root to the value
 */
public record FieldPath(String root, List<Part> parts) {

    /** Stands for whichever key. */
    private static final Part ANY_KEY = new Part("…", /* isKey= */ true);

    /** The name of a field, or the key of a map's entry. */
    public record Part(String name, boolean isKey) {

        private boolean isNumericKey() {
            return isKey && name.chars().allMatch(Character::isDigit);
        }

        @Override
        public String toString() {
            return isKey ? "[" + name + "]" : "." + name;
        }
    }

    public static FieldPath of(String root) {
        return new FieldPath(root, List.of());
    }

    FieldPath child(Part part) {
        List<Part> longer = new ArrayList<>(parts);
        longer.add(part);
        return new FieldPath(root, longer);
    }

    /** Whether both paths name the same value, or one of the values contains the other. */
    public boolean overlaps(FieldPath other) {
        int common = Math.min(parts.size(), other.parts.size());
        return root.equals(other.root) && parts.subList(0, common).equals(other.parts.subList(0, common));
    }

    /** Returns one path for all entries of a map whose keys are numbers: {@code n0.pending[…]} for key 7. */
    public FieldPath withAnyNumericKey() {
        return new FieldPath(root, parts.stream().map(part -> part.isNumericKey() ? ANY_KEY : part).toList());
    }

    /** Returns the path of the innermost entry of a map that holds this value; empty if the path has no key. */
    public Optional<FieldPath> upToLastKey() {
        for (int length = parts.size(); length > 0; length--) {
            if (parts.get(length - 1).isKey) {
                return Optional.of(new FieldPath(root, parts.subList(0, length)));
            }
        }
        return Optional.empty();
    }

    /** Returns the names of the fields, which are the same on all nodes and for all keys. */
    public List<Part> fields() {
        return parts.stream().filter(part -> !part.isKey).toList();
    }

    @Override
    public String toString() {
        return root + parts.stream().map(Part::toString).collect(Collectors.joining());
    }
}
