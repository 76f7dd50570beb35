package bench.run.log;

import module java.base;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.history.OpError;
import bench.history.Thrown;
import bench.net.Message;
import bench.run.log.Occurrence.Effect;

/**
 * Turns the lines of the helper (the library on which scripts run) that report no exception into findings: wrong uses
 * of the helper, sleeps that block a node, and messages that no handler can take. It also keeps the replies that the
 * helper has dropped as too late.
 */
final class HelperWarnings {

    /** Splits the helper's "mistake: X is never sent. Use Y." for display. Matches any text. */
    private static final Pattern MISUSE = Pattern.compile("(?:mistake: )?(?<problem>.*?)(?:\\. (?<advice>.+))?");

    /**
     * Splits the helper's "A message of n1 ends with error 10: REFUSAL" for display. The group "general" is the refusal
     * without the message that it quotes. Matches any text.
     */
    private static final Pattern REFUSAL =
            Pattern.compile("(?:.*? error \\d+: )?(?<refusal>(?<general>.*?)(?:(?:; it was| in \\{).*)?)");

    /** Maelstrom's error code for a type that has no handler at all. */
    private static final String NOT_SUPPORTED = Integer.toString(OpError.NOT_SUPPORTED);

    private static final String MALFORMED_REQUEST = Integer.toString(OpError.MALFORMED_REQUEST);

    /** The error codes with which the helper refuses a message. */
    private static final Set<String> NO_HANDLER_CODES = Set.of(NOT_SUPPORTED, MALFORMED_REQUEST);

    /** A reply that the helper has not sent, because the client's request was so old that the client had given up. */
    private record DroppedReply(String client, long nanos, Duration age) {

        long requestNanos() {
            return nanos - age.toNanos();
        }
    }

    private final ErrorTally tally;
    private final List<DroppedReply> droppedReplies = new ArrayList<>();

    /** The text of the last misuse at each line of the script. */
    private final Map<String, String> lastMisuseByPlace = new HashMap<>();

    HelperWarnings(ErrorTally tally) {
        this.tally = tally;
    }

    void noteLine(Occurrence occurrence, HelperLine line) {
        switch (line.code()) {
            case "reply-dropped" -> noteDroppedReply(occurrence, line);
            case "error-reply" -> noteErrorReply(occurrence, line);
            default -> noteWarningAboutScript(occurrence, line);
        }
    }

    private void noteWarningAboutScript(Occurrence occurrence, HelperLine line) {
        if (line.place() == null) {
            return; // the script has no part in it
        }
        switch (line.code()) {
            case "misuse" -> noteMisuse(occurrence, line);
            case "blocked" -> noteBlockingSleep(occurrence, line);
            case "handler" -> noteHandlerWarning(occurrence, line);
            default -> {}
        }
    }

    private void noteDroppedReply(Occurrence occurrence, HelperLine line) {
        String client = line.arguments().getFirst();
        Duration age = Duration.ofMillis(Long.parseLong(line.arguments().getLast()));
        droppedReplies.add(new DroppedReply(client, occurrence.nanos(), age));
    }

    /**
     * Notes a message from another node that fits no handler. Other error replies need no finding here: the history has
     * the errors that clients got, and the exception behind an error 13 (crash) has a log line of its own.
     */
    private void noteErrorReply(Occurrence occurrence, HelperLine line) {
        String sender = line.arguments().getFirst();
        String errorCode = line.arguments().getLast();
        if (NO_HANDLER_CODES.contains(errorCode) && !Message.isClient(sender)) {
            MatchResult parts = line.matchText(REFUSAL);
            Finding finding =
                    Finding.of(Code.UNHANDLED_MESSAGE)
                            .with("refusal", parts.group("refusal"))
                            .with("lacks-handler", errorCode.equals(NOT_SUPPORTED));
            tally.tryAdd(parts.group("general"), occurrence.withEffect(Effect.ENDED_HANDLER), finding);
        }
    }

    private void noteMisuse(Occurrence occurrence, HelperLine line) {
        lastMisuseByPlace.put(line.place(), line.text());

        MatchResult parts = line.matchText(MISUSE);
        String problem = parts.group("problem");
        Finding finding =
                Finding.of(Code.MISUSE)
                        .with("place", line.place())
                        .with("mistake", problem)
                        .with("advice", parts.group("advice"))
                        .withStack(line.stack());
        tally.tryAdd(problem, occurrence.withEffect(Effect.OBJECTED), finding);
    }

    private void noteBlockingSleep(Occurrence occurrence, HelperLine line) {
        Finding finding = Finding.of(Code.BLOCKING_SLEEP).with("place", line.place()).withStack(line.stack());
        tally.tryAdd(line.withoutTag(), occurrence.withEffect(Effect.BLOCKED), finding);
    }

    private void noteHandlerWarning(Occurrence occurrence, HelperLine line) {
        Finding finding =
                Finding.of(Code.UNHANDLED_MESSAGE)
                        .with(Detail.Plain.HANDLER_WARNING)
                        .with("handler", line.withoutTag())
                        .withStack(line.stack());
        tally.tryAdd(line.place(), occurrence.withEffect(Effect.ENDED_HANDLER), finding);
    }

    /**
     * Whether an exception only repeats the last misuse at its line of the script. For example, the helper logs
     * "mistake: only handlers and timers may call a node ...", and then throws an IllegalStateException with that text.
     */
    boolean repeatsLastMisuse(Thrown thrown) {
        String messageWithoutClass = thrown.text().substring(thrown.text().indexOf(' ') + 1);
        return lastMisuseByPlace.getOrDefault(thrown.place(), "").endsWith(messageWithoutClass);
    }

    /** Returns the age of a request whose reply the helper dropped; see {@link LoggedNodeErrors#droppedReply}. */
    Optional<Duration> ageOfDroppedReply(String client, long fromNanos, long toNanos) {
        return droppedReplies.stream()
                .filter(drop -> drop.client().equals(client))
                .filter(drop -> fromNanos <= drop.nanos() && drop.requestNanos() < toNanos)
                .map(DroppedReply::age)
                .findFirst();
    }
}
