package bench.cli.print;

import module java.base;
import bench.base.text.Nouns;
import bench.net.nemesis.Fates.Mishap;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.search.shrink.ShrinkResult;

/** Describes in one line how much smaller shrinking has made a failing run. */
final class ShrinkSummary {

    private ShrinkSummary() {}

    /** Returns what shrinking has achieved, such as {@code operations 206 to 2, nodes 5 to 2, in 40 runs}. */
    static String of(ShrinkResult result) {
        TestOptions before = result.before();
        TestOptions after = result.after();

        List<String> facts = new ArrayList<>();
        facts.add(change("operations", result.operationsBefore(), result.operationsAfter()));
        facts.add(change("nodes", before.settings().nodes().size(), after.settings().nodes().size()));
        if (countFaults(before) > 0) {
            facts.add(change("faults", countFaults(before), countFaults(after)));
        }
        int messageFaults = before.plan().mishaps().size();
        if (messageFaults > 0) {
            String name = kindsOfMessageFaults(before.plan()) + " messages";
            facts.add(change(name, messageFaults, after.plan().mishaps().size()));
        }
        facts.add("in " + Nouns.count(result.runs(), "run"));

        return String.join(", ", facts);
    }

    private static String change(String name, long before, long after) {
        return "%s %d to %d".formatted(name, before, after);
    }

    /** Returns how many faults, such as partitions, begin in a scenario. */
    private static long countFaults(TestOptions scenario) {
        return scenario.plan().faults().stream().filter(Plan.FaultChange::begins).count();
    }

    /** Returns what a plan does to single messages, such as {@code late or lost}. */
    private static String kindsOfMessageFaults(Plan plan) {
        SortedSet<String> kinds = new TreeSet<>();
        for (Mishap messageFault : plan.mishaps()) {
            kinds.add(adjectiveFor(messageFault));
        }
        return String.join(" or ", kinds);
    }

    private static String adjectiveFor(Mishap messageFault) {
        return switch (messageFault) {
            case Mishap.Loss _ -> "lost";
            case Mishap.Duplication _ -> "duplicated";
            case Mishap.Delay _ -> "late";
        };
    }
}
