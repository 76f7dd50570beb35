import module java.base;

/** The classic bugs of Raft, each as one edit of textbook_raft.java, with the level whose faults it needs. */
enum RaftBug {
    NONE("7d", "", ""),
    STALE_CANDIDATE("7d", "&& log.isCoveredBy(campaign.size(), campaign.lastTerm())", ""),
    DOUBLE_VOTE("7c", "&& (votedFor == null || votedFor.equals(from))", ""),
    UNSAVED_VOTE("7d", "new Saved(term, votedFor,", "new Saved(term, null,"),
    COMMIT_OF_OLD_TERM("7c", "&& log.termAt(size) == term", "");

    final String level;
    private final String right;
    private final String wrong;

    RaftBug(String level, String right, String wrong) {
        this.level = level;
        this.right = right;
        this.wrong = wrong;
    }

    /** Returns the path of the new script. */
    String writeTo(Path folder, Path home) throws IOException {
        String text = Files.readString(home.resolve("tests/benchmarks/nodes/textbook_raft.java"));
        if (!text.contains(right)) {
            throw new IllegalStateException("textbook_raft.java no longer has: " + right);
        }
        return Files.writeString(
                        folder.resolve(name().toLowerCase(Locale.ROOT) + ".java"),
                        text.replace(right, wrong).replace("../../..", home.toAbsolutePath().toString()))
                .toString();
    }
}
