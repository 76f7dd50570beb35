package bench.run;

import module java.base;
import bench.check.Requirement;
import bench.rules.Rule;
import bench.rules.SimVersion;
import bench.run.stress.Stress;

/**
 * How a run behaves, as derived from its options and its version of the simulator.
 *
 * <p>One option may change a run in many places: {@code --allow-slow}, for example, turns on six rules. {@link #of}
 * resolves all that in one place, so other code asks for a single {@link Rule}, and never for an option or a version.
 *
 * @param driver what chooses the clients' requests
 * @param stress what {@code --stress} changes; {@link Stress#NONE} without that option
 * @param named the rules that the run follows
 */
public record RunRules(Driver driver, Stress stress, Set<Rule> named) {

    private static final Set<Rule> ADDED_BY_ALLOW_SLOW =
            EnumSet.of(
                    Rule.DRAIN_LONG_INBOXES,
                    Rule.TOLERATE_FAILED_REQUESTS,
                    Rule.TOLERATE_LAG,
                    Rule.OPTIONAL_FINAL_READS,
                    Rule.CHECK_HANDLERS,
                    Rule.SHRINK_SIZES);

    private static final Set<Rule> ONLY_IF_SAFETY_IS_REQUIRED =
            EnumSet.of(
                    Rule.AUDIT_COMMITS,
                    Rule.TOLERATE_NO_PROGRESS,
                    Rule.EXCUSE_HINDERED_REQUESTS,
                    Rule.SINGLE_USE_KEYS,
                    Rule.READS_PROVE_KEYS);

    /** These rules tolerate failed requests during the run, because the recovery phase repeats the requests later. */
    private static final Set<Rule> RELYING_ON_RECOVERY =
            EnumSet.of(Rule.TOLERATE_FAILED_REQUESTS, Rule.TOLERATE_STARVATION);

    /** A test with one of these options chooses its own keys or faults, and so never gets single-use keys. */
    private static final List<TestOption<?>> KEY_AND_FAULT_OPTIONS =
            List.of(TestOption.KEY_COUNT, TestOption.MAX_WRITES_PER_KEY, TestOption.WRITES, TestOption.NEMESIS);

    /** What chooses the requests of the clients. */
    public enum Driver {
        /** The workload's generator, until the time limit. */
        GENERATOR,
        /** The generator of a larger run, until enough writes are acknowledged. */
        WRITES,
        /** The workload's generator and probes, in turn; see {@code --rounds}. */
        ROUNDS,
        /** The model of a quiet run, which waits for each reply. */
        MODEL,
        /** The plan of a scenario, which also has the faults. */
        PLAN
    }

    static RunRules of(TestOptions options) {
        Set<Rule> rules = SimVersion.rulesOf(options.get(TestOption.SIM_VERSION));
        addRulesOfOptions(rules, options);
        removeInapplicableRules(rules, options);
        rules.removeAll(options.waived());
        return new RunRules(driverOf(options), Stress.of(options), rules);
    }

    private static void addRulesOfOptions(Set<Rule> rules, TestOptions options) {
        if (options.get(TestOption.ALLOW_SLOW)) {
            rules.addAll(ADDED_BY_ALLOW_SLOW);
        }
        if (options.get(TestOption.ALLOW_STARVATION)) {
            rules.add(Rule.TOLERATE_STARVATION);
        }
        if (options.has(TestOption.BULK_INPUT)) {
            rules.add(Rule.ANSWER_EVERY_REQUEST);
        }
        if (options.has(TestOption.POWER_LOSS)) {
            rules.add(Rule.SPARE_SOME_FILE_NAMES);
        }
    }

    /** Removes the rules that the simulator's version has, but that are meant for other kinds of test. */
    private static void removeInapplicableRules(Set<Rule> rules, TestOptions options) {
        Set<Requirement> required = options.required();
        boolean requiresLiveness = required.contains(Requirement.LIVENESS);

        if (!requiresLiveness && Collections.disjoint(rules, RELYING_ON_RECOVERY)) {
            rules.remove(Rule.RECOVERY_PHASE);
        }
        if (required.isEmpty()) { // such a test keeps upstream Maelstrom's verdict
            rules.remove(Rule.CHECK_CONCURRENT_MODIFICATION);
            rules.remove(Rule.PROVOKE_RACES_IN_LARGER_RUNS);
        }
        if (!required.contains(Requirement.SAFETY)) {
            rules.removeAll(ONLY_IF_SAFETY_IS_REQUIRED);
        }

        // Final polls that commit would hide lost commits from the audit. But an official run, which has no stress,
        // must keep upstream's clients.
        boolean auditsCommitsUnderStress = options.stress() && rules.contains(Rule.AUDIT_COMMITS);
        if (!auditsCommitsUnderStress) {
            rules.remove(Rule.READ_ONLY_FINAL_POLLS);
        }
        boolean isChaosWithoutLiveness = options.get(TestOption.CHAOS) && !requiresLiveness;
        if (!isChaosWithoutLiveness) {
            rules.remove(Rule.TOLERATE_NO_PROGRESS);
        }
        boolean hasTargetedFaults = options.hasPlan() || options.get(TestOption.AIM);
        if (!hasTargetedFaults) {
            rules.remove(Rule.EXCUSE_HINDERED_REQUESTS);
        }
        if (KEY_AND_FAULT_OPTIONS.stream().anyMatch(options::has)) {
            rules.remove(Rule.SINGLE_USE_KEYS);
        }
    }

    private static Driver driverOf(TestOptions options) {
        if (options.hasPlan()) {
            return Driver.PLAN;
        }
        if (options.isQuietRun()) {
            return Driver.MODEL;
        }
        if (options.has(TestOption.ROUNDS)) {
            return Driver.ROUNDS;
        }
        return options.has(TestOption.WRITES) ? Driver.WRITES : Driver.GENERATOR;
    }
}
