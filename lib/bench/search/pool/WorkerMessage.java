package bench.search.pool;

import module java.base;
import bench.check.Status;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import tools.jackson.databind.json.JsonMapper;

/**
 * The protocol between a {@link Worker} and its process, on that process's stdin and stdout. Each job is answered by
 * {@link Done} or {@link Failed}. A message is one line of JSON after a record separator, as in RFC 7464.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
public interface WorkerMessage {

    /** Sets a message apart from anything that the JVM or a script has written before it. */
    String SEPARATOR = "\u001E";

    /** Work for the process, which does one job at a time. */
    interface Job extends WorkerMessage {}

    /** Interrupts the current job, which is still answered. */
    record Cancel() implements WorkerMessage {}

    /** The first message of a process. It distinguishes a node that ends the JVM from a JVM that cannot start. */
    record Ready() implements WorkerMessage {}

    record Output(byte[] bytes, boolean isStderr) implements WorkerMessage {}

    /** What a job has to tell before it ends. */
    interface Update extends WorkerMessage {}

    /** Comes before the answer to a job that has left a thread running. The process must get no further job. */
    record Spoiled() implements WorkerMessage {}

    record Done(String result) implements WorkerMessage {}

    record Failed(Status status, String reason) implements WorkerMessage {}

    default String toLine() {
        return SEPARATOR + JsonMapper.shared().writeValueAsString(this) + "\n";
    }

    static WorkerMessage parse(String line) {
        return JsonMapper.shared().readValue(line.substring(SEPARATOR.length()), WorkerMessage.class);
    }
}
