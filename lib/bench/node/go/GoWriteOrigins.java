package bench.node.go;

import module java.base;
import bench.finding.Frame;

/**
 * Traces a goroutine's write to stdout back to the code that has led to it.
 *
 * <p>The stack of a write often says little, because many programs have one goroutine that writes whatever it receives
 * on a channel. For example, a gossip loop wakes from {@code time.Sleep}, and sends a message to that goroutine. The
 * interesting lines are then the sleep and the send. So this class follows values through channels, and remembers the
 * {@code go} statement that started each goroutine.
 *
 * <p>Goroutines are identified by Go's IDs. A slot is the address of a place in a channel's buffer, or of the channel
 * itself if a value is handed over directly.
 */
final class GoWriteOrigins {

    /** The goroutine that last put a value into each slot. The ID 0 stands for a timer. */
    private final Map<Long, Long> senderBySlot = new HashMap<>();

    /** For each slot, the stack that last put a value into it. */
    private final Map<Long, List<Frame>> sendStackBySlot = new HashMap<>();

    /** For each goroutine, the stack that sent the last value that it has received. */
    private final Map<Long, List<Frame>> sendStackByReceiver = new HashMap<>();

    /** For each goroutine, the stack of the {@code go} statement that started it. */
    private final Map<Long, List<Frame>> startStackByGoroutine = new HashMap<>();

    /**
     * For each goroutine, where it was waiting when the current turn began. A goroutine inherits this from another one
     * that starts it or sends it a value during the turn. So a write can be traced to the sleep that led to it.
     */
    private final Map<Long, List<Frame>> wokeAtByGoroutine = new HashMap<>();

    void noteStart(long parent, long child, List<Frame> stack) {
        startStackByGoroutine.put(child, stack);
        wokeAtByGoroutine.put(child, wokeAt(parent));
    }

    void notePut(long sender, long slot, List<Frame> stack) {
        sendStackBySlot.put(slot, stack);
        senderBySlot.put(slot, sender);
    }

    void noteTake(long receiver, long slot) {
        sendStackByReceiver.put(receiver, sendStackBySlot.getOrDefault(slot, List.of()));

        Long sender = senderBySlot.get(slot); // null if the program has reported no send
        List<Frame> senderWokeAt = wokeAtByGoroutine.get(sender);
        if (senderWokeAt != null) {
            wokeAtByGoroutine.put(receiver, senderWokeAt);
        }
    }

    /** Notes that a goroutine has waited at this stack from the previous turn until the current one. */
    void noteWakeUp(long goroutine, List<Frame> stack) {
        wokeAtByGoroutine.put(goroutine, stack);
    }

    /** Returns the stack that sent a goroutine its last value, followed by the stack that started the goroutine. */
    List<Frame> originOf(long goroutine) {
        List<Frame> sendStack = sendStackByReceiver.getOrDefault(goroutine, List.of());
        List<Frame> startStack = startStackByGoroutine.getOrDefault(goroutine, List.of());
        return Stream.concat(sendStack.stream(), startStack.stream()).toList();
    }

    /** Returns the stack of the wait whose end has led to a goroutine's work in this turn; empty if none is known. */
    List<Frame> wokeAt(long goroutine) {
        return wokeAtByGoroutine.getOrDefault(goroutine, List.of());
    }

    void forgetWakeUps() {
        wokeAtByGoroutine.clear();
    }

    /** Forgets the stacks of all sends and {@code go} statements so far. */
    void forgetOrigins() {
        sendStackBySlot.clear();
        sendStackByReceiver.clear();
        startStackByGoroutine.clear();
    }
}
