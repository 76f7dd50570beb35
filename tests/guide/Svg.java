import module java.base;

/** A picture for the guide. It follows the reader's colour scheme, and has a background in case its page does not. */
final class Svg {

    static final int WIDTH = 780;

    /** No common monospaced font is wider at this size. */
    static final double CHARACTER_WIDTH = 7.9;

    private static final String HEAD =
            """
            <svg xmlns="http://www.w3.org/2000/svg" width="%1$d" height="%2$d" viewBox="0 0 %1$d %2$d">
            <style>
            svg{font:13px ui-monospace,Menlo,Consolas,"DejaVu Sans Mono",monospace;color:#1f2328}
            text,rect,circle{fill:currentColor}path{fill:none;stroke:currentColor;stroke-width:1.4}
            .middle{text-anchor:middle}.end{text-anchor:end}.bold{font-weight:700}.dashed{stroke-dasharray:4 3}
            .paper{color:#fff}.dim{color:#59636e}.bad{color:#c2212e}.accent{color:#0860ca}.faint{opacity:.09}
            .grid,.shade{opacity:.22}
            @media(prefers-color-scheme:dark){svg{color:#e6edf3}.paper{color:#0d1117}.dim{color:#9ba4ae}
            .bad{color:#ff8078}.accent{color:#6cb2ff}}
            </style>
            <rect class="paper" width="%1$d" height="%2$d" rx="6"/>
            """;

    private final StringBuilder elements = new StringBuilder();

    /** Breaks after a space or, inside JSON, after a comma. */
    static List<String> wrap(String text, int columns) {
        return Pattern.compile("(?m).{1,%d}(?:$|(?<=[ ,]))|.{%<d}".formatted(columns))
                .matcher(text)
                .results()
                .map(line -> line.group().strip())
                .toList();
    }

    void text(String style, int x, int y, String text) {
        add(
                "text",
                style,
                "x=\"%d\" y=\"%d\">%s</text>",
                x,
                y,
                text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"));
    }

    /** @param format the commands of an SVG path */
    void path(String style, String format, Object... numbers) {
        add("path", style, "d=\"" + format + "\"/>", numbers);
    }

    void arrow(String style, int fromX, int fromY, int toX, int toY) {
        path(style, "M%d %dL%d %d", toX, toY, fromX, fromY); // from the head, so that the dashes of two arrows coincide
        double length = Math.hypot(toX - fromX, toY - fromY);
        double x = (fromX - toX) / length;
        double y = (fromY - toY) / length;
        path(
                style.replace("dashed", ""),
                "M%d %dL%d %dl%d %d",
                toX + Math.round(7 * x - 4 * y),
                toY + Math.round(7 * y + 4 * x),
                toX,
                toY,
                Math.round(7 * x + 4 * y),
                Math.round(7 * y - 4 * x));
    }

    void box(String style, int x, int y, int width, int height) {
        add("rect", style, "x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\"/>", x, y, width, height);
    }

    void dot(String style, int x, int y) {
        add("circle", style, "cx=\"%d\" cy=\"%d\" r=\"4\"/>", x, y);
    }

    private void add(String element, String style, String rest, Object... values) {
        elements.append('<')
                .append(element)
                .append(style.isBlank() ? " " : " class=\"" + style.strip() + "\" ")
                .append(rest.formatted(values))
                .append('\n');
    }

    String finish(int height) {
        return HEAD.formatted(WIDTH, height) + elements + "</svg>\n";
    }
}
