package bench.base.text;

import module java.base;

/** Says how many there are of something, and puts names into sentences. */
public final class Nouns {

    private static final int MOST_NAMES = 6;

    private Nouns() {
    }

    /** Such as {@code 1 run}, {@code 0 runs} or {@code 7,381 runs}. */
    public static String count(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }

    /** Such as {@code once} or {@code 3 times}. */
    public static String times(long count) {
        return count == 1 ? "once" : count + " times";
    }

    /** Such as {@code n0}, {@code n0 and n1}, {@code n0, n1 and n3}; {@code n0, n1, n2 and 9 more} of many. */
    public static String list(List<String> names) {
        return joined(names, MOST_NAMES, MOST_NAMES / 2);
    }

    /** The same with all of the first names, up to this number. */
    public static String list(List<String> names, int most) {
        return joined(names, most, most);
    }

    private static String joined(List<String> names, int most, int ofMany) {
        int shown = names.size() > most ? ofMany : names.size() - 1;
        String rest = names.size() > most ? names.size() - shown + " more" : names.getLast();
        return shown == 0 ? rest : String.join(", ", names.subList(0, shown)) + " and " + rest;
    }
}
