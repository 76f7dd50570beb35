import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Status;
import bench.history.History;
import bench.report.explain.Explanation;
import bench.report.explain.Hints;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The explanation of a known bug names the node, message or fault behind it, and the journal proves what it says. */
class StoriesTest {

    private static final int MOST_LINES = 8;
    private static final int MOST_HINTS = 2;

    /** How many more failures of each script are explained. {@code EXPLAINED_SEEDS=50} searches longer. */
    private static final int MORE_SEEDS = Integer.parseInt(System.getenv().getOrDefault("EXPLAINED_SEEDS", "2"));

    /** Some bugs show in only a few runs. */
    private static final int MAX_SEEDS_PER_FAILURE = 50;

    /** A regular expression that the story of each script must match: the node, the message, the operations. */
    private static final Map<String, Pattern> CULPRITS = """
            broadcast_sent_once                sent to (n\\d), by n\\d at .* s \\(broadcast\\); it was dropped by the
            broadcast_that_gives_up            (n\\d), which was partitioned from .*, does not
            broadcast_to_itself                The nodes never sent each other a message
            broadcast_to_neighbours_only       No node sent n\\d, n\\d or n\\d a message with \\d+ in it
            broadcast_without_memory           (n\\d was not running|n\\d was killed at)
            broadcast_acknowledged_and_dropped n0, which acknowledged it, no longer has it
            counter_of_the_largest_total       n\\d got a message .* and (took the \\d+ in it|kept its own sum)
            counter_that_does_not_try_again    lin-kv refused the cas of (n\\d) .* and \\1 did not try again
            counter_read_stale                 seq-kv answered n\\d with an old value, \\d+
            counter_that_adds_twice            got the addition of \\d from n\\d \\(add\\) a second time
            counter_that_only_grows            It went wrong on n\\d
            counter_without_minus              That equals the sum without the negative additions
            ids_after_a_restart                In between (n\\d) was killed at .* s and started again at
            ids_by_counting                    The nodes never sent each other a message
            ids_read_then_written              The nodes never sent each other a message; they share lin-kv
            ids_now_and_then                   generate of n\\d's client at .* s, which got error 11: not now
            echo_of_another                    That is what n0's client at .* s had sent in another request
            echo_in_upper_case                 got "PLEASE ECHO \\d+" back, but it had sent "Please echo \\d+"
            echo_without_answer                No echo ever succeeded
            kafka_lost_write                   lost-write: message \\d+ has offset \\d+ since the send of n0's client at
            kafka_one_offset_twice             inconsistent-offsets: offset \\d+ .* n0's client at .* n1's client at
            kafka_one_message_twice            duplicate: message \\d+ was sent once, but it had offset .* and offset
            kafka_again_and_again              nonmonotonic-poll: .* went back to message \\d+ \\(offset \\d+\\)
            kafka_polls_past_a_gap             poll-skip: .* it skips (message|\\d+ messages)
            kafka_unseen                       unseen: no poll ever returned message \\d+
            kafka_refused_and_kept             G1a: message \\d+ came in the poll .*, although the send .* had failed
            txn_alone                          The nodes never sent each other a message
            txn_aborted_and_kept               T\\d read key \\d+ = \\d+, which T\\d wrote before it failed
            txn_seen_half_done                 T\\d read key \\d+ = \\d+, which T\\d wrote and then replaced
            txn_blind_to_itself                although it had read or written \\d+ there itself just before
            txn_in_circles                     But (T\\d) wrote key \\d+ = \\d+ and T\\d read that, so \\1 comes
            txn_in_pieces                      G-single-item
            txn_lost_update                    Each of 2 transactions read key \\d+ = \\d+ and then wrote to it
            txn_write_skew                     G2-item
            txn_shown_in_part                  One write of a transaction was seen and another missed
            txn_effect_before_cause            (?s)stale-read.* although it knew T\\d+, which is later
            txn_last_to_arrive                 On n\\d, \\d+ came last: at .*, from n\\d
            """.lines().map(line -> line.split(" +", 2))
            .collect(Collectors.toMap(row -> row[0], row -> Pattern.compile(row[1])));

    static List<Specimen> broken() {
        return Specimen.in("broken");
    }

    @Test
    void theScriptsNamedHereExist() {
        List<String> names = broken().stream().map(Specimen::name).toList();
        assertEquals(List.of(), CULPRITS.keySet().stream().filter(name -> !names.contains(name)).toList());
    }

    @ParameterizedTest
    @MethodSource("broken")
    void everyBugHasAShortStoryThatNamesItAndThatTheRunProves(Specimen broken) {
        Specimen.Conviction told = broken.conviction();
        History history = told.run().outcome().history();
        Explainer all = new Explainer(broken.options().get(1), history, told::replay);
        List<Explanation> stories = all.tell(told.run().verdicts());
        assertFalse(stories.isEmpty());
        JournalClaims claims = new JournalClaims(told.events());
        for (Explanation story : stories) {
            assertTrue(story.text().size() <= MOST_LINES, () -> story.text().toString());
            assertTrue(story.hint().size() <= MOST_HINTS, () -> story.hint().toString());
            assertFalse(String.join("\n", story.text()).contains("process "), () -> story.text().toString());
            story.finding().operations().forEach(index -> assertEquals(index, history.ops().get(index).index()));
            claims.check(story);
        }
        Pattern culprit = CULPRITS.get(broken.name());
        String text = stories.stream().flatMap(story -> story.text().stream()).collect(Collectors.joining("\n"));
        assertTrue(culprit == null || culprit.matcher(text).find(), text);
    }

    /** A failure that a stale read explains is not also called a race between goroutines. */
    @ParameterizedTest
    @CsvSource({"counter_read_stale,true", "counter_that_does_not_try_again,false"})
    void aStaleReadIsToldApartFromOtherCauses(String script, boolean isStale) {
        Specimen.Conviction told = broken().stream().filter(each -> each.name().equals(script)).findFirst()
                .orElseThrow().conviction();
        assertEquals(isStale, new Explainer("g-counter", told.run().outcome().history(), told::replay)
                .tell(told.run().verdicts()).stream().anyMatch(Hints::blamesStaleRead));
    }

    /** The scripts whose explanations depend most on where the faults of a seed fall. */
    static List<Specimen> replicated() {
        return broken().stream().filter(each -> each.name().matches("(broadcast|counter)_.*")).toList();
    }

    @ParameterizedTest
    @MethodSource("replicated")
    void theJournalProvesTheExplanationsOfOtherSeeds(Specimen broken) {
        int failures = 0;
        for (int i = 1; failures < MORE_SEEDS && i <= MORE_SEEDS * MAX_SEEDS_PER_FAILURE; i++) {
            long seed = broken.conviction().options().seed() + i;
            Specimen.Conviction other = broken.run(seed);
            List<Explanation> stories = new Explainer(broken.options().get(1), other.run().outcome().history(),
                    other::replay)
                    .tell(other.run().verdicts());
            stories.forEach(new JournalClaims(other.events())::check);
            if (other.run().ending() == Status.INVALID) {
                assertFalse(stories.isEmpty(), "the failure of seed " + seed + " has no explanation");
                failures++;
            }
        }
        assertTrue(failures > 0, "no other seed fails");
    }
}
