package bench.search.pool;

import module java.base;
import bench.check.Status;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import tools.jackson.databind.json.JsonMapper;

/**
 * A message between the bench and one of its {@link Worker} processes, on that process's stdin or stdout.
 *
 * <p>The bench sends a {@link Job}, and perhaps a {@link Cancel}. All other messages come from the process, which
 * answers each job with {@link Done} or {@link Failed}. A message is one line of JSON after an ASCII record separator,
 * as in RFC 7464.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
public interface WorkerMessage {

    /** Sets a message apart from anything that the JVM or a script has printed before it. */
    String SEPARATOR = "\u001E";

    /** Work for the process, which does one job at a time. */
    interface Job extends WorkerMessage {}

    /** Interrupts the current job. The process still answers that job. */
    record Cancel() implements WorkerMessage {}

    /** The first message of a process. An exit before it means that the JVM cannot start, and is no node's fault. */
    record Ready() implements WorkerMessage {}

    /** Text that a job has printed. */
    record Output(byte[] bytes, Channel channel) implements WorkerMessage {}

    enum Channel {
        STDOUT,
        STDERR
    }

    /** A report on the progress of a job that is still running. */
    interface Update extends WorkerMessage {}

    /** Says that the job has left a thread running, so the process must get no further job. Precedes the answer. */
    record Spoiled() implements WorkerMessage {}

    /** The answer to a job that has finished. The format of the result depends on the type of the job. */
    record Done(String result) implements WorkerMessage {}

    /** The answer to a job that has no result, with a reason for the user. */
    record Failed(Status status, String reason) implements WorkerMessage {}

    /** Returns this message as it is sent, with its separator and its newline. */
    default String toLine() {
        return SEPARATOR + JsonMapper.shared().writeValueAsString(this) + "\n";
    }

    /** Parses a line that begins with the separator. */
    static WorkerMessage parse(String line) {
        return JsonMapper.shared().readValue(line.substring(SEPARATOR.length()), WorkerMessage.class);
    }
}
