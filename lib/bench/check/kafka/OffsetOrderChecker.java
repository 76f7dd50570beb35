package bench.check.kafka;

import module java.base;
import bench.check.kafka.KafkaChecker.Case;
import bench.check.kafka.OpRecords.Message;
import bench.history.Op;

/**
 * Checks that each client process only moves forward in each log. The offsets of its sends must grow, the offsets of
 * its polls must grow, and its polls must not skip a message. When a process is assigned a new set of keys, it starts
 * afresh in the logs that are not in that set.
 *
 * <p>The offsets of two processes are not compared. A later send of another client may get a lower offset, as long as
 * no poll has passed that offset.
 */
final class OffsetOrderChecker {

    private final KafkaHistory kafka;
    private final List<Case> anomalies = new ArrayList<>();

    /** A process has two cursors in the log of each key: {@code f} is either "send" or "poll". */
    private record Cursor(String f, String key) {}

    /** The last operation that moved a cursor, and its last message. The message is null after an empty poll. */
    private record Position(Op op, Object message) {}

    OffsetOrderChecker(KafkaHistory kafka) {
        this.kafka = kafka;
    }

    List<Case> anomalies() {
        Map<Integer, Map<Cursor, Position>> positionsByProcess = new HashMap<>();
        for (OpRecords end : kafka.ends()) {
            Op op = end.op();
            if (op.isFail()) {
                continue;
            }
            Map<Cursor, Position> positions = positionsByProcess.computeIfAbsent(op.process(), _ -> new HashMap<>());
            if (op.f().equals("assign")) {
                List<String> assignedKeys = OpRecords.assignedKeys(op.value());
                positions.keySet().removeIf(cursor -> !assignedKeys.contains(cursor.key()));
            } else {
                end.messages().forEach((key, messages) -> advance(positions, op, key, messages));
            }
        }
        return anomalies;
    }

    /** Moves a process's cursor over the messages that one operation sent to a key, or polled from it. */
    private void advance(Map<Cursor, Position> positions, Op op, String key, List<Message> messages) {
        Object lastMessage = messages.isEmpty() ? null : messages.getLast().value();
        Position previous = positions.put(new Cursor(op.f(), key), new Position(op, lastMessage));

        checkWithinPoll(op, key, messages);
        boolean hasPreviousMessage = previous != null && previous.message() != null;
        if (hasPreviousMessage && !messages.isEmpty()) {
            checkBetweenOperations(previous, op, key, messages.getFirst().value());
        }
    }

    /** Compares each message of one poll with the message before it. */
    private void checkWithinPoll(Op poll, String key, List<Message> messages) {
        KeyLog log = kafka.log(key);
        for (int i = 1; i < messages.size(); i++) {
            Object from = messages.get(i - 1).value();
            Object to = messages.get(i).value();
            Optional<OffsetJump> move = OffsetJump.between(key, log, from, to);
            move.ifPresent(jump -> anomalies.add(jump.isSkip() ? jump.skipWithin(poll) : jump.backwardWithin(poll)));
        }
    }

    /**
     * Compares the first message of an operation with the last message of the operation before it. Sends may skip
     * offsets, because other processes send to the same log.
     */
    private void checkBetweenOperations(Position previous, Op op, String key, Object to) {
        Optional<OffsetJump> jump = OffsetJump.between(key, kafka.log(key), previous.message(), to);
        if (jump.isEmpty()) {
            return;
        }
        if (!jump.get().isSkip()) {
            anomalies.add(jump.get().backwardBetween(previous.op(), op));
        } else if (op.f().equals("poll")) {
            anomalies.add(jump.get().skipBetween(previous.op(), op));
        }
    }
}
