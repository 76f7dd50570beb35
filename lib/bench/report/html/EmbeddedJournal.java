package bench.report.html;

import module java.base;
import bench.base.io.FastGzip;
import bench.history.Journal;
import bench.history.format.JournalFile;
import bench.history.format.Keyword;

/**
 * The journal inside a run's web page: all of it, or an {@link Excerpt}.
 *
 * @param leftOut what an excerpt lacks, in words for people
 * @param omitted how many messages between servers it lacks, by second, type and sender
 */
record EmbeddedJournal(byte[] gzip, List<String> leftOut, List<Map<Keyword, Object>> omitted) {

    static EmbeddedJournal whole(byte[] gzip) {
        return new EmbeddedJournal(gzip, List.of(), List.of());
    }

    /** Returns the events as a journal file in gzip format. */
    static byte[] compress(Consumer<Journal> events) throws IOException {
        ByteArrayOutputStream gzip = new ByteArrayOutputStream();
        try (JournalFile.Writer writer = new JournalFile.Writer(new FastGzip(gzip))) {
            events.accept(writer);
        }
        return gzip.toByteArray();
    }
}
