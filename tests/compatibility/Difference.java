/**
 * A field of an {@link Observation} that a release gave, and that has changed or is gone.
 *
 * @param field its path, such as {@code stats.count}. The elements of a list have the path of the list
 */
record Difference(String field, String released, String now) {

    /** Whether the field is this one, or a part of it. */
    static boolean isWithin(String field, String outer) {
        return (field + ".").startsWith(outer + ".");
    }

    @Override
    public String toString() {
        return "%s was %s, and is %s".formatted(field, released, now);
    }
}
