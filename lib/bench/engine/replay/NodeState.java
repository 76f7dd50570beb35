package bench.engine.replay;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.engine.replay.Snapshot.Change;
import bench.engine.replay.Snapshot.Parts;
import bench.node.SimulatedNode;

/**
 * A copy of what a node has at one moment.
 *
 * @param fields    empty unless it is a script in this JVM
 * @param isWhole   whether every change of its fields and files would show in this copy
 * @param tasks     see {@link SnapshotReader#tasksOf}
 * @param fileBytes the size of each file on its disk, by its name; empty if that is not known
 */
record NodeState(String node, Optional<Parts> fields, boolean isWhole, Set<Object> tasks,
                 Optional<Map<String, Long>> fileBytes) {
    private static final int MAX_FILES = 100;

    /** @param disk empty if the node has not used it */
    static NodeState of(String id, SimulatedNode node, Optional<Path> disk, StateBudget budget) {
        AtomicBoolean isWhole = new AtomicBoolean(node.state().isPresent());
        Optional<Parts> fields = node.state()
                .map(main -> SnapshotReader.fieldsOf(main, node.handlers(), () -> isWhole.set(false), budget::spend));
        Set<Object> tasks = SnapshotReader.tasksOf(node.handlers());
        Optional<Map<String, Long>> fileBytes = disk.isEmpty() ? Optional.of(Map.of()) : sizes(disk.get());
        boolean hasNoContent = fileBytes.isPresent() && fileBytes.get().values().stream().allMatch(size -> size == 0);
        return new NodeState(id, fields, isWhole.get() && !tasks.isEmpty() && hasNoContent, tasks, fileBytes);
    }

    /** Empty if there are too many to compare, because a part of them would mislead. */
    private static Optional<Map<String, Long>> sizes(Path disk) {
        try (Stream<Path> all = Files.walk(disk)) {
            List<Path> files = all.filter(Files::isRegularFile).limit(MAX_FILES + 1).toList();
            return files.size() > MAX_FILES ? Optional.empty() : Optional.of(files.stream().collect(
                    Collectors.toMap(file -> disk.relativize(file).toString(), file -> file.toFile().length())));
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    Turn.Change changeSince(NodeState before) {
        boolean areFilesKnown = fileBytes.isPresent() && before.fileBytes.isPresent();
        if (!fields.equals(before.fields) || areFilesKnown && !fileBytes.equals(before.fileBytes)) {
            return Turn.Change.SOME;
        }
        return isWhole && before.isWhole && tasks.equals(before.tasks) ? Turn.Change.NONE : Turn.Change.UNKNOWN;
    }

    Stream<Change> fieldChangesSince(NodeState before) {
        return fields.isEmpty() || before.fields.isEmpty() ? Stream.empty()
                : fields.get().changesSince(before.fields.get(), node);
    }

    /** The files that have shrunk or vanished. One that grows loses nothing. */
    Stream<Change> fileLossesSince(NodeState before) {
        Map<String, Long> old = before.fileBytes.orElse(Map.of());
        Map<String, Long> now = fileBytes.orElse(old);
        return old.keySet().stream().sorted().filter(name -> now.getOrDefault(name, -1L) < old.get(name))
                .map(name -> new Change("%s's file %s".formatted(node, Printable.text(name)),
                        Nouns.count(old.get(name), "byte") + " → " + size(now.get(name))));
    }

    private static String size(Long bytes) {
        return bytes == null ? "deleted" : bytes == 0 ? "empty" : Nouns.count(bytes, "byte");
    }

    Optional<Map<String, String>> fieldTexts() {
        return fields.map(all -> {
            Map<String, String> texts = new LinkedHashMap<>();
            all.parts().forEach((name, value) ->
                    texts.put(name, Printable.shortened(value.text(), Snapshot.MAX_FIELD_LENGTH)));
            return texts;
        });
    }
}
