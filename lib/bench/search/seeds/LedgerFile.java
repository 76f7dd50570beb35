package bench.search.seeds;

import module java.base;
import bench.base.Version;
import bench.base.io.LenientText;
import bench.base.text.Printable;

/**
 * The {@link Ledger} in a file, to which the pieces of a soak are appended, a line each. The process may be killed at
 * any moment: a damaged last line goes to a file of its own when the file is opened again.
 */
public final class LedgerFile implements AutoCloseable {

    /** Between two results in one line, as {@code jq -s} writes them. */
    private static final Pattern LISTED = Pattern.compile("},\\s*(?=\\{\\s*\"command\")");

    private static final Pattern SOAK = Pattern.compile("\"command\"\\s*:\\s*\\[\\s*\"soak\"");

    private final FileChannel channel;

    private LedgerFile(FileChannel channel) {
        this.channel = channel;
    }

    /** Opens a file, which need not exist, and hands over what it has. Refuses one that another process writes. */
    public static LedgerFile open(Path path, Consumer<Tally> known, Consumer<String> notes) throws IOException {
        FileChannel channel = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ,
                StandardOpenOption.WRITE);
        try {
            if (channel.tryLock() == null) {
                throw new LenientText.Unreadable(path, 0, "another soak is writing to it");
            }
            byte[] bytes = Channels.newInputStream(channel).readAllBytes();
            int last = beginOfLastLine(bytes);
            List<String> lines = Stream.concat(LenientText.decodeUtf8(path, Arrays.copyOf(bytes, last)).lines(),
                    Stream.of(new String(bytes, last, bytes.length - last, StandardCharsets.UTF_8))).toList();
            Optional<TallyLine.Damaged> damage = read(path, lines, piece -> known.accept(requireSoak(piece)));
            boolean hasOneLine = lines.stream().filter(line -> !line.isBlank()).count() == 1;
            if (damage.isPresent() && (hasOneLine && !isOfSoak(lines.getLast())
                    || lines.getLast().strip().startsWith("[{"))) { // somebody else's file, or a list, as jq writes it
                throw new LenientText.Unreadable(path, lines.size(), damage.get().getMessage());
            }
            int whole = damage.isPresent() ? last : bytes.length;
            if (whole < bytes.length) {
                notes.accept(setAside(path, Arrays.copyOfRange(bytes, whole, bytes.length)));
                channel.truncate(whole);
            }
            channel.position(whole);
            if (whole > 0 && !Character.isWhitespace(bytes[whole - 1])) {
                channel.write(ByteBuffer.wrap(new byte[] {'\n'}));
            }
            return new LedgerFile(channel);
        } catch (IOException | IllegalArgumentException e) {
            channel.close();
            throw e;
        }
    }

    /**
     * Reads what commands printed: pieces of soaks, results of seeds, and between them any other output. A last line
     * that is cut off does not count, which is told to {@code notes}; any other damage is refused.
     */
    public static void read(Object source, byte[] text, Consumer<Tally> sink, Consumer<String> notes) {
        String plain = Printable.colourless(LenientText.decode(text));
        String printed = LISTED.matcher(plain).replaceAll("}\n");
        List<String> lines = printed.stripTrailing().lines().map(TallyLine::jsonIn)
                .map(line -> line.startsWith("{") || line.contains("\"seeds\"") || isOfSoak(line) ? line : "")
                .toList();
        if (read(source, lines, sink).isPresent()) {
            notes.accept("The last line of " + source + " is damaged, and does not count.");
        }
    }

    /** Reads lines, and returns what is wrong with the last one. Any other damage is refused. */
    private static Optional<TallyLine.Damaged> read(Object source, List<String> lines, Consumer<Tally> sink) {
        for (int i = 0; i < lines.size(); i++) {
            try {
                if (!lines.get(i).isBlank()) {
                    sink.accept(TallyLine.parse(lines.get(i)));
                }
            } catch (Version.Newer e) {
                throw e; // it is not damaged
            } catch (IllegalArgumentException e) {
                if (i + 1 == lines.size() && e instanceof TallyLine.Damaged damage) {
                    return Optional.of(damage);
                }
                throw new LenientText.Unreadable(source, i + 1, e.getMessage());
            }
        }
        return Optional.empty();
    }

    private static Tally requireSoak(Tally piece) {
        if (piece.isOfSweep()) {
            throw new IllegalArgumentException("it is a result of --seeds, and not of a soak");
        }
        return piece;
    }

    /** Whether a line is meant as one of a soak, even if it is damaged. */
    private static boolean isOfSoak(String line) {
        return SOAK.matcher(line).find();
    }

    /** Where the last line begins that is not blank. It may be cut off within a character. */
    private static int beginOfLastLine(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1).stripTrailing(); // a character for each byte
        return Math.max(text.lastIndexOf('\n'), text.lastIndexOf('\r')) + 1;
    }

    /** Keeps what cannot be read; its runs are done again. Returns a note that says so. */
    private static String setAside(Path path, byte[] damaged) throws IOException {
        Path aside = path.resolveSibling(path.getFileName() + ".damaged");
        Files.write(aside, damaged, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return "The last line of " + path + " is damaged. It is now in " + aside + ", and its runs are done again.";
    }

    /** Appends a piece, in one write. */
    public void append(Tally piece) throws IOException {
        ByteBuffer line = ByteBuffer.wrap((TallyLine.write(piece) + "\n").getBytes(StandardCharsets.UTF_8));
        while (line.hasRemaining()) {
            channel.write(line);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
