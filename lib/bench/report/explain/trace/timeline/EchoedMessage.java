package bench.report.explain.trace.timeline;

import module java.base;

/**
 * A logged line that only prints a message after a label, such as {@code out {"type":"read"}}.
 *
 * <p>Each language prints a message in its own format. So a line is not parsed. It counts as an echo if all its words
 * after the label occur in a message.
 *
 * @param label the words before the message, such as {@code out}
 */
record EchoedMessage(String label, String messageType) {

    /** Matches a text that shows the value of a variable, such as {@code term=3} or {@code log = [1]}. */
    private static final Pattern SHOWS_VARIABLE = Pattern.compile("(?s).*=\\s*[\\d\\[].*");

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\d]+");

    /** The words that various languages print with a message, besides the words of its body. */
    private static final String ENVELOPE_WORDS = "id src dest body from to Object Array None nil null map ";

    /**
     * Recognizes a line that prints one of these messages. Empty for any other line, and also if the label reports an
     * error or the value of a variable.
     */
    static Optional<EchoedMessage> recognize(String line, List<MessageEntry> candidates) {
        for (MessageEntry message : candidates) {
            int start = indexOfMessage(line, message);
            if (start >= 0 && hasOnlyWordsOf(message, line.substring(start))) {
                return withLabel(line.substring(0, start), message);
            }
        }
        return Optional.empty();
    }

    private static Optional<EchoedMessage> withLabel(String label, MessageEntry message) {
        if (Entry.Log.soundsLikeError(label) || SHOWS_VARIABLE.matcher(label).matches()) {
            return Optional.empty();
        }
        String wordsOfLabel = label.replaceAll("\\P{L}+", " ");
        return Optional.of(new EchoedMessage(wordsOfLabel, message.type()));
    }

    /** Returns the index of the message's type in a text, or of an earlier opening brace; -1 if the type is missing. */
    private static int indexOfMessage(String text, MessageEntry message) {
        int typeIndex = message.type().isEmpty() ? -1 : text.indexOf(message.type());
        int braceIndex = text.indexOf('{');
        return braceIndex < 0 ? typeIndex : Math.min(typeIndex, braceIndex);
    }

    /** Whether each word of a text is also a word of the message's body or envelope. */
    private static boolean hasOnlyWordsOf(MessageEntry message, String text) {
        String envelope = ENVELOPE_WORDS + message.id() + " " + message.src + " " + message.dest + " ";

        // A search for substrings is much cheaper than splitting the body, and rejects nearly all other texts.
        if (!wordsOf(text).allMatch(word -> envelope.contains(word) || message.bodyText.contains(word))) {
            return false;
        }
        Set<String> wordsOfMessage = wordsOf(envelope + message.bodyText).collect(Collectors.toSet());
        return wordsOf(text).allMatch(wordsOfMessage::contains);
    }

    private static Stream<String> wordsOf(String text) {
        return WORD.matcher(text).results().map(MatchResult::group);
    }
}
