package bench.base.os;

import module java.base;

/** The fields of the file {@code stat} of a process or thread on Linux. They are numbered as in proc_pid_stat(5). */
final class ProcessStat {

    private static final int STATE_FIELD = 3;

    /** The fields from the state on. */
    private final List<String> fields;

    private ProcessStat(List<String> fields) {
        this.fields = fields;
    }

    /**
     * Reads the file of a process or thread.
     *
     * @param folder its folder in {@code /proc}
     */
    static ProcessStat read(Path folder) throws IOException {
        // The line begins like "1234 (name) R". The name may contain parentheses itself. It need not be UTF-8, because
        // Linux cuts it after 15 bytes, even inside a character.
        String line = Files.readString(folder.resolve("stat"), StandardCharsets.ISO_8859_1);
        return new ProcessStat(List.of(line.substring(line.lastIndexOf(')') + 1).strip().split(" ")));
    }

    boolean hasState(char state) {
        return fields.getFirst().equals(String.valueOf(state));
    }

    /** Returns a numeric field, or 0 if this kernel does not have it. */
    long field(int number) {
        int index = number - STATE_FIELD;
        return index < fields.size() ? Long.parseUnsignedLong(fields.get(index)) : 0;
    }
}
