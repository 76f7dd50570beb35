package bench.run;

import module java.base;
import bench.check.Requirement;
import bench.rules.Rule;
import bench.rules.SimVersion;
import bench.run.stress.Stress;

/** What a run is. {@link #of} resolves the modes among its options, so that the code of a run need not know them. */
public record RunRules(Driver driver, Stress stress, Set<Rule> named) {

    private static final Set<Rule> OF_ALLOW_SLOW =
            EnumSet.of(
                    Rule.DRAIN_LONG_INBOXES,
                    Rule.TOLERATE_FAILED_REQUESTS,
                    Rule.TOLERATE_LAG,
                    Rule.OPTIONAL_FINAL_READS,
                    Rule.CHECK_HANDLERS,
                    Rule.SHRINK_SIZES);

    private static final Set<Rule> OF_SAFETY =
            EnumSet.of(
                    Rule.AUDIT_COMMITS,
                    Rule.TOLERATE_NO_PROGRESS,
                    Rule.EXCUSE_HINDERED_REQUESTS,
                    Rule.SINGLE_USE_KEYS,
                    Rule.READS_PROVE_KEYS);

    private static final Set<Rule> RELY_ON_RECOVERY =
            EnumSet.of(Rule.TOLERATE_FAILED_REQUESTS, Rule.TOLERATE_STARVATION);

    private static final List<TestOption<?>> OWN_KEYS_OR_FAULTS =
            List.of(TestOption.KEY_COUNT, TestOption.MAX_WRITES_PER_KEY, TestOption.WRITES, TestOption.NEMESIS);

    /** What chooses the requests of the clients. */
    public enum Driver {
        /** The workload's generator, until the time limit. */
        GENERATOR,
        /** The generator of a larger run, until enough writes are acknowledged. */
        WRITES,
        /** The model of a quiet run, which waits for each reply. */
        MODEL,
        /** The plan of a scenario, which also has the faults. */
        PLAN
    }

    static RunRules of(TestOptions options) {
        Set<Rule> rules = SimVersion.rulesOf(options.get(TestOption.SIM_VERSION));
        if (options.get(TestOption.ALLOW_SLOW)) {
            rules.addAll(OF_ALLOW_SLOW);
        }
        if (options.get(TestOption.ALLOW_STARVATION)) {
            rules.add(Rule.TOLERATE_STARVATION);
        }
        if (options.has(TestOption.POWER_LOSS)) {
            rules.add(Rule.SPARE_SOME_FILE_NAMES);
        }
        if (!options.required().contains(Requirement.LIVENESS) && Collections.disjoint(rules, RELY_ON_RECOVERY)) {
            rules.remove(Rule.RECOVERY_PHASE);
        }
        if (options.required().isEmpty()) { // such a test keeps upstream Maelstrom's verdict
            rules.remove(Rule.CHECK_CONCURRENT_MODIFICATION);
            rules.remove(Rule.PROVOKE_RACES_IN_LARGER_RUNS);
        }
        if (!options.required().contains(Requirement.SAFETY)) {
            rules.removeAll(OF_SAFETY);
        }
        if (!options.stress() || !rules.contains(Rule.AUDIT_COMMITS)) { // an official run keeps upstream's clients
            rules.remove(Rule.READ_ONLY_FINAL_POLLS);
        }
        if (!options.get(TestOption.CHAOS) || options.required().contains(Requirement.LIVENESS)) {
            rules.remove(Rule.TOLERATE_NO_PROGRESS);
        }
        if (!options.hasPlan() && !options.get(TestOption.AIM)) {
            rules.remove(Rule.EXCUSE_HINDERED_REQUESTS);
        }
        if (OWN_KEYS_OR_FAULTS.stream().anyMatch(options::has)) {
            rules.remove(Rule.SINGLE_USE_KEYS);
        }
        rules.removeAll(options.waived());
        return new RunRules(driverOf(options), Stress.of(options), rules);
    }

    private static Driver driverOf(TestOptions options) {
        if (options.hasPlan()) {
            return Driver.PLAN;
        } else if (options.isQuietRun()) {
            return Driver.MODEL;
        }
        return options.has(TestOption.WRITES) ? Driver.WRITES : Driver.GENERATOR;
    }
}
