package bench.run.budget;

import bench.history.Event;
import bench.history.Journal;

/** Counts the {@link Work} of a run while its events happen. */
final class WorkMeter implements Journal {

    private long starts;
    private long wakeUps;
    private long messages;
    private long lostMessages;
    private long characters;
    private boolean isPastFinalRead;

    void noteWakeUp() {
        wakeUps++;
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Send send -> {
                messages++;
                characters += send.body().length();
            }
            case Event.Lost _ -> lostMessages++;
            case Event.NodeChange change when change.state() == Event.State.STARTED -> starts++;
            case Event.Operation operation -> isPastFinalRead |= operation.op().isFinal() && operation.op().isOk();
            default -> {}
        }
    }

    Work soFar() {
        return new Work(starts, wakeUps, messages, lostMessages, characters, isPastFinalRead);
    }
}
