package bench.run.closing;

import module java.base;
import bench.base.text.Printable;
import bench.check.ErrorSignature;
import bench.check.Verdict;
import bench.check.Violation;
import bench.finding.Code;
import bench.finding.Finding;
import bench.net.EventLoop;
import bench.net.Message;
import bench.run.client.RetryDeadline;
import bench.run.client.RpcClient;
import bench.run.result.Reason;
import bench.workload.ReplicaAudit;
import tools.jackson.databind.node.ObjectNode;

/**
 * Asks all nodes the questions of a {@link ReplicaAudit}, and compares their answers. These questions never break a
 * run: if a node answers with an error, the question is asked again, and finally skipped.
 */
final class AuditRound {

    /** With this many tries, a node that aborts two of three transactions leaves one question in 3,000 unanswered. */
    private static final int MAX_TRIES = 20;

    /** A node that leaves this many requests unanswered is not asked any more. */
    private static final int MAX_SILENCES = 2;

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The time that the nodes have for all questions. */
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final EventLoop loop;
    private final Supplier<RpcClient> clients;
    private final long timeoutMillis;
    private final ReplicaAudit audit;
    private final LateReplies lateReplies;

    /** The notes on unanswered questions, by their reason. The values in a reason do not count. */
    private final Map<String, Finding> refusals = new LinkedHashMap<>();

    /**
     * What a round has found.
     *
     * @param violations the violations of safety
     * @param answers what each node has read, to compare it with another round
     * @param notes what the reader of the verdict should know, such as questions without an answer
     */
    record Result(
            Map<String, Verdict> verdicts,
            List<Violation> violations,
            Set<String> answers,
            boolean differsByPendingWrite,
            List<Finding> notes) {

        static final Result NONE = withOnly(List.of());

        private static Result withOnly(List<Finding> notes) {
            return new Result(Map.of(), List.of(), Set.of(), false, notes);
        }

        /** Whether it has a violation that more time could remove. */
        boolean mayLag() {
            return !violations.isEmpty() || Reason.of(verdicts).anomalies().contains(ReplicaAudit.DIVERGED);
        }
    }

    AuditRound(
            EventLoop loop,
            Supplier<RpcClient> clients,
            long timeoutMillis,
            ReplicaAudit audit,
            LateReplies lateReplies) {
        this.loop = loop;
        this.clients = clients;
        this.timeoutMillis = timeoutMillis;
        this.audit = audit;
        this.lateReplies = lateReplies;
    }

    /** @param findsCycles whether the final values are also checked for dependency cycles between transactions */
    Result askAndCompare(List<String> nodes, boolean findsCycles) {
        long beginNanos = loop.now();
        List<ObjectNode> questions = audit.requests();
        List<Questioning> interviews = nodes.stream().map(node -> new Questioning(node, questions)).toList();
        Interview.conductAll(loop, interviews);
        Map<String, List<ObjectNode>> replies = new LinkedHashMap<>();
        interviews.forEach(interview -> replies.put(interview.node, interview.replies));

        List<Finding> notes = new ArrayList<>(refusals.values());
        try {
            audit.ignoreKeysOf(lateReplies.since(beginNanos));
            List<Violation> lost = audit.lostWrite(replies).stream().toList();
            List<Violation> violations = lost.isEmpty() && findsCycles ? audit.cycles(replies) : lost;
            boolean hasPendingWrite = audit.differsByPendingWrite(replies);
            return new Result(audit.judge(replies), violations, answersIn(replies), hasPendingWrite, notes);
        } catch (RuntimeException | StackOverflowError e) {
            notes.add(Finding.of(Code.AUDIT_FAILED).with("error", e));
            return Result.withOnly(notes);
        }
    }

    /** Asks one node all questions, one after the other. */
    private final class Questioning implements Interview {

        private final String node;
        private final List<ObjectNode> questions;
        private final RpcClient client = clients.get();
        private final RetryDeadline deadline = RetryDeadline.fixed(loop, LIMIT_NANOS);

        /** The replies in the order of the questions, with null for each unanswered question. */
        private final List<ObjectNode> replies;

        private int questionIndex;
        private int triesOfQuestion;
        private int silences;
        private String lastRefusal = "the time ran out";

        Questioning(String node, List<ObjectNode> questions) {
            this.node = node;
            this.questions = questions;
            this.replies = Arrays.asList(new ObjectNode[questions.size()]);
        }

        @Override
        public Optional<Request> nextRequest() {
            if (questionIndex == questions.size() || deadline.hasExpired() || silences == MAX_SILENCES) {
                noteUnanswered(node, replies, lastRefusal);
                return Optional.empty();
            }
            return Optional.of(new Request(client, node, questions.get(questionIndex).deepCopy(), timeoutMillis));
        }

        @Override
        public long readAnswer(RpcClient.Answer answer) {
            triesOfQuestion++;
            switch (answer) {
                case RpcClient.Reply(ObjectNode body) -> replies.set(questionIndex, body);
                case RpcClient.Failure failure -> lastRefusal = failure.describe(Printable::text);
                case RpcClient.Silence _ -> {
                    silences++;
                    lastRefusal = "no reply";
                }
            }
            if (replies.get(questionIndex) == null && triesOfQuestion < MAX_TRIES) {
                return PAUSE_NANOS;
            }
            questionIndex++;
            triesOfQuestion = 0;
            return 0;
        }
    }

    private void noteUnanswered(String node, List<ObjectNode> replies, String reason) {
        long missing = Collections.frequency(replies, null);
        if (missing > 0) {
            Finding note =
                    Finding.of(Code.AUDIT_UNANSWERED)
                            .at(node, loop.now())
                            .with("missing", missing)
                            .with("asked", replies.size())
                            .with("reason", reason);
            refusals.merge(ErrorSignature.of(reason), note, Finding::again);
        }
    }

    /** Returns each reply as a text that names its node, and is the same if the node gives the same answer again. */
    private static Set<String> answersIn(Map<String, List<ObjectNode>> replies) {
        Set<String> answers = new HashSet<>();
        for (String node : replies.keySet()) {
            for (ObjectNode reply : replies.get(node)) {
                if (reply != null) {
                    answers.add(node + Message.withoutIds(reply.toString()));
                }
            }
        }
        return answers;
    }
}
