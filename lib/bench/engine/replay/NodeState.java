package bench.engine.replay;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.engine.replay.Snapshot.Change;
import bench.node.SimulatedNode;

/**
 * A copy of what a node has at one moment.
 *
 * @param fields    empty unless it is a script in this JVM
 * @param isWhole   whether every change of its fields and files would show in this copy
 * @param tasks     see {@link SnapshotReader#tasksOf}
 * @param files     those on its disk, by name; empty if they are not known
 */
record NodeState(
        String node,
        Optional<Fields> fields,
        boolean isWhole,
        Set<Object> tasks,
        Optional<Map<String, FileState>> files) {
    private static final int MAX_FILES = 100;

    /** A state is read after each line, so of a larger file only the size counts. Such a file is mostly a log. */
    private static final int MAX_COMPARED_BYTES = 4096;

    record FileState(long bytes, int hash) {}

    /** @param disk empty if the node has not used it */
    static NodeState of(String id, SimulatedNode node, Optional<Path> disk, StateBudget budget) {
        AtomicBoolean isWhole = new AtomicBoolean(node.state().isPresent());
        Optional<Fields> fields =
                node.state()
                        .map(main ->
                                SnapshotReader.fieldsOf(
                                        main, node.handlers(), () -> isWhole.set(false), budget::spend));
        Set<Object> tasks = SnapshotReader.tasksOf(node.handlers());
        Optional<Map<String, FileState>> files = disk.isEmpty() ? Optional.of(Map.of()) : filesOn(disk.get());
        boolean hasNoContent = files.isPresent() && files.get().values().stream().allMatch(file -> file.bytes == 0);
        return new NodeState(id, fields, isWhole.get() && !tasks.isEmpty() && hasNoContent, tasks, files);
    }

    /** Empty if there are too many to compare, because a part of them would mislead. */
    private static Optional<Map<String, FileState>> filesOn(Path disk) {
        try (Stream<Path> all = Files.walk(disk)) {
            List<Path> files = all.filter(Files::isRegularFile).limit(MAX_FILES + 1).toList();
            if (files.size() > MAX_FILES) {
                return Optional.empty();
            }
            Map<String, FileState> states = new HashMap<>();
            for (Path file : files) {
                long bytes = Files.size(file);
                int hash = bytes > MAX_COMPARED_BYTES ? 0 : Arrays.hashCode(Files.readAllBytes(file));
                states.put(disk.relativize(file).toString(), new FileState(bytes, hash));
            }
            return Optional.of(states);
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    /** How many files were looked at for this copy. */
    int filesRead() {
        return files.map(Map::size).orElse(MAX_FILES);
    }

    Turn.Change changeSince(NodeState before) {
        if (files.isPresent() && before.files.isPresent() && !files.equals(before.files)) {
            return Turn.Change.FILE;
        } else if (!fields.map(Fields::values).equals(before.fields.map(Fields::values))) {
            return Turn.Change.SOME;
        }
        return isWhole && before.isWhole && tasks.equals(before.tasks) ? Turn.Change.NONE : Turn.Change.UNKNOWN;
    }

    Stream<Change> fieldChangesSince(NodeState before) {
        return fields.isEmpty() || before.fields.isEmpty()
                ? Stream.empty()
                : fields.get().changesSince(before.fields.get(), node);
    }

    /** The files that have shrunk or vanished. One that grows loses nothing. */
    Stream<Change> fileLossesSince(NodeState before) {
        Map<String, FileState> old = before.files.orElse(Map.of());
        Map<String, FileState> now = files.orElse(old);
        return old.keySet().stream()
                .sorted()
                .filter(name -> !now.containsKey(name) || now.get(name).bytes < old.get(name).bytes)
                .map(name ->
                        new Change(
                                "%s's file %s".formatted(node, Printable.text(name)),
                                Nouns.count(old.get(name).bytes, "byte") + " → " + size(now.get(name))));
    }

    private static String size(FileState file) {
        return file == null ? "deleted" : file.bytes == 0 ? "empty" : Nouns.count(file.bytes, "byte");
    }

    Optional<Map<String, String>> fieldTexts() {
        return fields.map(all -> {
            Map<String, String> texts = new LinkedHashMap<>();
            all.values()
                    .parts()
                    .forEach((name, value) ->
                            texts.put(name, Printable.shortened(value.text(), Snapshot.MAX_FIELD_LENGTH)));
            return texts;
        });
    }
}
