package bench.base.term;

import module java.base;

/** Breaks long lines between words. */
public final class LineWrapper {

    private LineWrapper() {
    }

    /** Breaks each line that is longer than {@code columns}, and indents the rest of it. */
    public static String wrap(String text, int indent, int columns) {
        return text.lines().map(line -> broken(line, indent, columns)).collect(Collectors.joining("\n"));
    }

    private static String broken(String line, int indent, int columns) {
        StringBuilder broken = new StringBuilder();
        String rest = line;
        while (rest.length() > columns) {
            int begin = rest.length() - rest.stripLeading().length();
            int blank = rest.lastIndexOf(' ', columns);
            int end = blank > begin ? blank : rest.indexOf(' ', columns); // a long word, such as a path, stays whole
            if (end < 0) {
                break;
            }
            broken.append(rest, 0, end).append('\n');
            rest = " ".repeat(indent) + rest.substring(end).stripLeading();
        }
        return broken + rest;
    }
}
