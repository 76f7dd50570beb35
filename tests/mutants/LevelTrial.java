import module java.base;
import bench.course.Catalogue;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.search.swarm.SwarmPlan;
import bench.search.swarm.SwarmSearch;

/** Gives mutants of a script the quiet run, the official run and the search of one level. It talks as {@link Trial}. */
record LevelTrial(TestOptions level, String script, PrintStream out) {

    /** @param args the level, and the name of the script */
    static void main(String... args) {
        LevelTrial trial = new LevelTrial(Catalogue.require(args[0]).test(), args[1], System.out);
        new Scanner(System.in)
                .useDelimiter("\\R")
                .tokens()
                .map(line -> line.split(" ", 2))
                .forEach(job -> trial.out.println(trial.verdict(Long.parseLong(job[0]), Path.of(job[1]))));
    }

    private String verdict(long seed, Path classes) {
        Player player = Scripts.in(classes).player(script);
        TestOptions official = level.withSeed(seed);
        SwarmPlan search = SwarmSearch.of(official, player, CostModel.IN_JVM).plan();
        Map<String, TestOptions> runs = new LinkedHashMap<>();
        runs.put("the quiet run", official.with(TestOption.QUIET_RUN, true));
        runs.put("the official run", official);
        IntStream.range(0, search.size()).forEach(i -> runs.put("randomized run " + (i + 1), search.drawOptions(i)));
        for (String name : runs.keySet()) {
            out.println("run " + name);
            RunResult run = player.play(runs.get(name), Journal.NOBODY);
            if (run.failure().isPresent() || SwarmSearch.status(run, official).isFailure()) {
                return (run.failure().isPresent() ? "spoilt " : "convicted ") + name + ": " + run.cause();
            }
        }
        return "survived";
    }
}
