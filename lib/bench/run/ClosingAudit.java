package bench.run;

import module java.base;
import bench.base.text.Printable;
import bench.check.Phrases;
import bench.check.Verdict;
import bench.check.Violation;
import bench.finding.Code;
import bench.finding.Finding;
import bench.net.EventLoop;
import bench.net.Message;
import bench.run.client.RpcClient;
import bench.run.closing.LateReplies;
import bench.run.result.Reason;
import bench.workload.ReplicaAudit;
import bench.workload.Workload;
import tools.jackson.databind.node.ObjectNode;

/**
 * Asks every node the questions of a workload's audit after the test. These questions never break a run: if a node
 * answers with an error, the question is asked again, and finally skipped.
 */
public final class ClosingAudit {

    /** With this many tries, a node that aborts two of three transactions leaves one question in 3,000 unanswered. */
    private static final int MOST_TRIES = 20;
    private static final int MOST_SILENCES = 2;
    private static final long PAUSE_NANOS = 50_000_000;
    private static final long LIMIT_NANOS = 10_000_000_000L;

    private final EventLoop loop;
    private final Supplier<RpcClient> clients;
    private final Workload workload;
    private final ReplicaAudit audit;
    private final boolean findsCycles;
    private final LateReplies lateReplies;
    private final List<ObjectNode> questions;
    private final Consumer<Finding> notes;
    private final Map<String, List<ObjectNode>> answers = new LinkedHashMap<>();
    /** Why nodes did not answer all questions, and which; the values in the reasons do not count. */
    private final Map<String, Finding> refusals = new LinkedHashMap<>();
    private final long beginNanos;
    private int busy;
    private Consumer<Result> done;

    /**
     * @param violations the violations of safety
     * @param answers    what each node has read, to compare it with another audit
     */
    public record Result(Map<String, Verdict> verdicts, List<Violation> violations, Set<String> answers,
                  boolean differsByPendingWrite) {

        public static final Result NONE = new Result(Map.of(), List.of(), Set.of(), false);

        /** Whether it has a violation that more time could remove. */
        public boolean mayLag() {
            return !violations.isEmpty() || Reason.of(verdicts).anomalies().contains(ReplicaAudit.DIVERGED);
        }
    }

    /** @param notes takes what the reader of the verdict should know, such as questions without an answer */
    public ClosingAudit(EventLoop loop, Supplier<RpcClient> clients, Workload workload, ReplicaAudit audit,
                 boolean findsCycles, LateReplies lateReplies, Consumer<Finding> notes) {
        this.loop = loop;
        this.clients = clients;
        this.workload = workload;
        this.audit = audit;
        this.findsCycles = findsCycles;
        this.lateReplies = lateReplies;
        this.questions = audit.requests();
        this.notes = notes;
        this.beginNanos = loop.now();
    }

    /** Asks all nodes at once, each one question after the other. In the end {@code done} gets the verdicts. */
    public void ask(List<String> nodes, Consumer<Result> done) {
        this.done = done;
        busy = nodes.size();
        nodes.forEach(node -> {
            answers.put(node, Arrays.asList(new ObjectNode[questions.size()]));
            new Interview(node, clients.get()).next();
        });
    }

    private Result judge() {
        try {
            Set<String> read = new HashSet<>();
            answers.forEach((node, bodies) -> bodies.stream().filter(Objects::nonNull)
                    .forEach(body -> read.add(node + Message.withoutIds(body.toString()))));
            audit.ignoreKeysOf(lateReplies.since(beginNanos));
            List<Violation> lost = audit.lostWrite(answers).stream().toList();
            return new Result(audit.judge(answers), lost.isEmpty() && findsCycles ? audit.cycles(answers) : lost, read,
                    audit.differsByPendingWrite(answers));
        } catch (RuntimeException | StackOverflowError e) {
            notes.accept(Finding.of(Code.AUDIT_FAILED).with("error", e));
            return Result.NONE;
        }
    }

    private final class Interview {

        private final String node;
        private final RpcClient client;
        private int question;
        private int tries;
        private int silences;
        private String lastRefusal = "the time ran out";

        private Interview(String node, RpcClient client) {
            this.node = node;
            this.client = client;
        }

        private void next() {
            if (question == questions.size() || loop.now() >= beginNanos + LIMIT_NANOS || silences == MOST_SILENCES) {
                end();
            } else {
                client.call(node, questions.get(question).deepCopy(), workload.timeoutMillis(), this::take);
            }
        }

        private void take(RpcClient.Answer answer) {
            switch (answer) {
                case RpcClient.Reply(ObjectNode body) -> {
                    answers.get(node).set(question, body);
                    proceed();
                }
                case RpcClient.Failure failure -> refused(failure.describe(Printable::text));
                case RpcClient.Silence _ -> {
                    silences++;
                    refused("no reply");
                }
            }
        }

        private void refused(String how) {
            lastRefusal = how;
            if (++tries == MOST_TRIES) {
                proceed();
            } else {
                loop.after(PAUSE_NANOS, this::next);
            }
        }

        private void proceed() {
            question++;
            tries = 0;
            next();
        }

        private void end() {
            long missing = answers.get(node).stream().filter(answer -> answer == null).count();
            if (missing > 0) {
                refusals.merge(Phrases.withoutValues(lastRefusal), Finding.of(Code.AUDIT_UNANSWERED)
                        .at(node, loop.now()).with("missing", missing).with("asked", questions.size())
                        .with("reason", lastRefusal), Finding::again);
            }
            if (--busy == 0) {
                refusals.values().forEach(notes);
                done.accept(judge());
            }
        }
    }
}
