package bench.base.text;

import module java.base;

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

    /** The optimal string alignment distance, in which capitals do not matter. */
    private static int slips(String word, String other) {
        String a = word.toLowerCase(Locale.ROOT);
        String b = other.toLowerCase(Locale.ROOT);
        int[][] slips = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    slips[i][j] = i + j;
                    continue;
                }
                int replaced = slips[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                slips[i][j] = Math.min(replaced, Math.min(slips[i - 1][j], slips[i][j - 1]) + 1);
                boolean swapped = i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2)
                        && a.charAt(i - 2) == b.charAt(j - 1);
                if (swapped) {
                    slips[i][j] = Math.min(slips[i][j], slips[i - 2][j - 2] + 1);
                }
            }
        }
        return slips[a.length()][b.length()];
    }
}
