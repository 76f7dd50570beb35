package bench.base.text;

import module java.base;
import org.jline.utils.Levenshtein;

/** Finds the word that the user probably meant. */
public final class Misspelling {

    /** With more slips than this, or than one in three letters, a word is probably a different one. */
    private static final int MOST_SLIPS = 2;

    /** So many first letters make two words forms of one. */
    private static final int SHORTEST_STEM = 6;

    private Misspelling() {
    }

    /** The word that differs by the fewest slips: a letter left out, added, replaced, or two that changed places. */
    public static Optional<String> nearest(String word, Collection<String> words) {
        return words.stream().filter(other -> slips(word, other) <= Math.min(MOST_SLIPS, word.length() / 3))
                .min(Comparator.comparingInt(other -> slips(word, other)));
    }

    /** The same in a list of values, of which people also type a part, the initials, or another form. */
    public static Optional<String> closest(String word, Collection<String> words) {
        String letters = letters(word);
        Stream<Predicate<String>> likenesses = Stream.of(other -> letters(other).equals(letters),
                other -> nearest(word, List.of(other)).isPresent(),
                other -> letters(other.replaceAll("\\B\\w", "")).equals(letters),
                other -> parts(other).containsAll(parts(word)) || parts(word).containsAll(parts(other)),
                other -> letters.length() >= SHORTEST_STEM && letters(other).length() >= SHORTEST_STEM
                        && letters(other).startsWith(letters.substring(0, SHORTEST_STEM)));
        return likenesses.flatMap(likeness -> words.stream().filter(likeness)
                .min(Comparator.comparingInt(other -> slips(word, other))).stream()).findFirst();
    }

    private static Set<String> parts(String name) {
        return Set.copyOf(Arrays.asList(name.toLowerCase(Locale.ROOT).split("[^a-z0-9]+")));
    }

    public static String letters(String word) {
        return word.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    /** The Damerau-Levenshtein distance, in which capitals do not matter. */
    private static int slips(String word, String other) {
        return Levenshtein.distance(word.toLowerCase(Locale.ROOT), other.toLowerCase(Locale.ROOT));
    }
}
