package bench.engine.replay;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.engine.replay.Snapshot.Change;
import bench.node.SimulatedNode;
import bench.program.java.HelperInternals;

/**
 * A copy of a node's fields, tasks and files at one moment of a replay. Comparing two copies shows what the node has
 * changed in between.
 *
 * @param node       the node's name
 * @param fields     empty unless the node is an in-process script
 * @param isComplete whether nothing was left out, so that an equal copy proves that the node has changed nothing
 * @param tasks      the node's handlers and its pending timers and waits; empty if they are unknown
 * @param files      the files on the node's disk, by relative path; empty if they are unknown
 */
record NodeState(
        String node,
        Optional<Fields> fields,
        boolean isComplete,
        Set<Object> tasks,
        Optional<Map<String, FileState>> files) {

    /** A disk with more files is not compared at all, because comparing only some of them would mislead. */
    private static final int MAX_FILES = 100;

    /** Of a larger file, usually a log, only the size is compared, because the state is read after each line. */
    private static final int MAX_HASHED_BYTES = 4096;

    /**
     * The most alarms (pending timers and waits) that are copied. They are copied after each line, and a burst of rpcs
     * can leave thousands.
     */
    private static final int MAX_ALARMS = 500;

    /** The size of a file, and the hash of its content. The hash is 0 if the file is too large to hash. */
    record FileState(long bytes, int hash) {}

    /**
     * Copies the state of a running node, and charges that work to the budget.
     *
     * @param disk the node's folder, or empty if the node has not used it
     */
    static NodeState of(String id, SimulatedNode node, Optional<Path> disk, ReplayBudget budget) {
        AtomicBoolean hasOmission = new AtomicBoolean();
        Runnable onOmission = () -> hasOmission.set(true);
        AtomicInteger values = new AtomicInteger();
        Optional<Fields> fields =
                node.state().map(script -> SnapshotReader.fieldsOf(script, node.handlers(), onOmission, values::set));
        Set<Object> tasks = tasksOf(node.handlers());
        Optional<Map<String, FileState>> files = disk.isEmpty() ? Optional.of(Map.of()) : filesOn(disk.get());
        budget.spendOnStateCopy(values.get(), files.map(Map::size).orElse(MAX_FILES));

        boolean hasAllFields = fields.isPresent() && !hasOmission.get();
        boolean hasOnlyEmptyFiles =
                files.isPresent() && files.get().values().stream().allMatch(file -> file.bytes == 0);
        boolean isComplete = hasAllFields && !tasks.isEmpty() && hasOnlyEmptyFiles;
        return new NodeState(id, fields, isComplete, tasks, files);
    }

    /**
     * Returns a script's handlers, and the alarms of its helper library, which has one alarm for each timer and each
     * wait. The set compares by identity. It is empty if the helper does not show its alarms, or has too many.
     *
     * <p>The local variables of these tasks are not copied. But they change only if a task begins, continues or ends,
     * and then this set changes too.
     */
    private static Set<Object> tasksOf(Collection<?> handlers) {
        Set<Object> tasks = Collections.newSetFromMap(new IdentityHashMap<>());
        Optional<Collection<?>> alarms =
                handlers.isEmpty() ? Optional.empty() : alarmsBehind(handlers.iterator().next());
        if (alarms.isPresent() && alarms.get().size() <= MAX_ALARMS) {
            tasks.addAll(handlers);
            tasks.addAll(alarms.get());
        }
        return tasks;
    }

    /** Finds the helper's node object among the values that a handler has captured, and returns that node's alarms. */
    private static Optional<Collection<?>> alarmsBehind(Object handler) {
        return Reflection.capturedBy(handler)
                .filter(value -> HelperInternals.isHandle(value.getClass()))
                .flatMap(handle -> HelperInternals.alarmsOf(handle).stream())
                .findFirst();
    }

    /** Returns the files on a disk, or empty if there are too many or they cannot be read. */
    private static Optional<Map<String, FileState>> filesOn(Path disk) {
        try (Stream<Path> paths = Files.walk(disk)) {
            List<Path> files = paths.filter(Files::isRegularFile).limit(MAX_FILES + 1).toList();
            if (files.size() > MAX_FILES) {
                return Optional.empty();
            }

            Map<String, FileState> states = new HashMap<>();
            for (Path file : files) {
                long bytes = Files.size(file);
                int hash = bytes > MAX_HASHED_BYTES ? 0 : Arrays.hashCode(Files.readAllBytes(file));
                states.put(disk.relativize(file).toString(), new FileState(bytes, hash));
            }
            return Optional.of(states);
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    /** Returns what kind of state has changed since an earlier copy. */
    Turn.Change changeSince(NodeState before) {
        if (files.isPresent() && before.files.isPresent() && !files.equals(before.files)) {
            return Turn.Change.FILE;
        }
        if (!fields.map(Fields::values).equals(before.fields.map(Fields::values))) {
            return Turn.Change.SOME;
        }
        boolean isProvenUnchanged = isComplete && before.isComplete && tasks.equals(before.tasks);
        return isProvenUnchanged ? Turn.Change.NONE : Turn.Change.UNKNOWN;
    }

    /** Returns the changes of fields since an earlier copy. There are none unless both copies have fields. */
    Stream<Change> fieldChangesSince(NodeState before) {
        if (fields.isEmpty() || before.fields.isEmpty()) {
            return Stream.empty();
        }
        return fields.get().changesSince(before.fields.get(), node);
    }

    /** Returns the files that have shrunk or vanished since an earlier copy. A file that grows has lost nothing. */
    Stream<Change> fileLossesSince(NodeState before) {
        Map<String, FileState> oldFiles = before.files.orElse(Map.of());
        Map<String, FileState> newFiles = files.orElse(oldFiles);
        return oldFiles.keySet().stream()
                .sorted()
                .filter(name -> !newFiles.containsKey(name) || newFiles.get(name).bytes < oldFiles.get(name).bytes)
                .map(name -> describeLoss(name, oldFiles.get(name), newFiles.get(name)));
    }

    /** Returns a change such as {@code 12 bytes → empty}. {@code now} is null if the file was deleted. */
    private Change describeLoss(String name, FileState before, FileState now) {
        FieldPath subject = FieldPath.of("%s's file %s".formatted(node, Printable.text(name)));
        return new Change(subject, Nouns.count(before.bytes, "byte") + " → " + describeSize(now));
    }

    private static String describeSize(FileState file) {
        if (file == null) {
            return "deleted";
        }
        return file.bytes == 0 ? "empty" : Nouns.count(file.bytes, "byte");
    }

    /** Returns the value of each field as a short text, by the field's name. Empty if the fields are unknown. */
    Optional<Map<String, String>> fieldTexts() {
        if (fields.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> texts = new LinkedHashMap<>();
        for (Map.Entry<String, Snapshot> field : fields.get().values().parts().entrySet()) {
            texts.put(field.getKey(), Printable.shortened(field.getValue().text(), Snapshot.MAX_FIELD_LENGTH));
        }
        return Optional.of(texts);
    }
}
