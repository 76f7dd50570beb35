package bench.net;

import module java.base;
import bench.history.Body;
import bench.history.format.Json;

/**
 * A message with its number.
 *
 * @param claimedSrc the src that its receiver sees
 */
public record Message(long id, String src, String dest, Body body, String claimedSrc) {

    /** About how many characters a line has besides its body. */
    public static final int ENVELOPE_LENGTH = 64;
    private static final Pattern IDS = Pattern.compile(
            ",\"(?:msg_id|in_reply_to)\":\\d+|\"(?:msg_id|in_reply_to)\":\\d+,?");

    /** Whether this is the name of a client. As in Maelstrom, the first letter decides. */
    public static boolean isClient(String id) {
        return !id.isEmpty() && id.charAt(0) == 'c';
    }

    /** Whether neither of these is the name of a client: nodes and services are what Maelstrom calls servers. */
    public static boolean isBetweenServers(String src, String dest) {
        return !isClient(src) && !isClient(dest);
    }

    /** A body without {@code msg_id} and {@code in_reply_to}, which differ each time that it is sent. */
    public static String withoutIds(String body) {
        return IDS.matcher(body).replaceAll("");
    }

    /** The body as JSON, as it was sent. */
    public String text() {
        return body.text();
    }

    /** The line that a node gets on stdin, without the line end. */
    public String line() {
        StringBuilder line = new StringBuilder(text().length() + ENVELOPE_LENGTH).append("{\"id\":").append(id);
        Json.quote(claimedSrc, line.append(",\"src\":"));
        Json.quote(dest, line.append(",\"dest\":"));
        return line.append(",\"body\":").append(body.asDelivered().text()).append('}').toString();
    }

    public boolean involvesClient() {
        return !isBetweenServers(src, dest);
    }
}
