package bench.search.pool;

import module java.base;
import bench.base.os.CpuAffinity;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.sim.NodeRuntime;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import bench.search.seeds.Tally;
import tools.jackson.databind.json.JsonMapper;

/**
 * Plays tests of a program that another process asks for: a {@link Job} a line. It answers each with a line, which
 * is a {@link Tally}, or the folder of the stored run.
 */
public record SeedWorker(SimEngine engine, Request program, Storer storer) {

    /** The line before the first run. It distinguishes a node that ends the JVM from a worker that cannot start. */
    public static final String READY = "ready";

    static final JsonMapper JSON = JsonMapper.shared();

    /**
     * @param run       its number, which is not always its seed
     * @param scenario  the text of the test's plan, whose values would lose their types in JSON; null if it has none
     * @param isVariant see {@link RunResult#inSearchOf}
     */
    record Job(long run, TestOptions test, String scenario, boolean isVariant, boolean isToBeStored) {

        static Job of(long run, TestOptions test, boolean isVariant, boolean isToBeStored) {
            String scenario = !test.hasPlan() ? null : new Scenario("", test, List.of(), "").write();
            return new Job(run, test.withPlan(null), scenario, isVariant, isToBeStored);
        }

        TestOptions options() {
            return scenario == null ? test : test.withPlan(Scenario.read("the scenario", scenario, test).plan());
        }
    }

    /** Runs a test, stores all its files, and returns their folder. */
    public interface Storer {
        Path store(TestOptions test) throws IOException, InterruptedException;
    }

    /** Answers the jobs until their stream ends. */
    public void serve(InputStream jobs, Consumer<Object> out, Map<String, String> environment) throws IOException,
                      InterruptedException {
        BufferedReader in = new BufferedReader(new InputStreamReader(jobs));
        Player player = null;
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            Job job = JSON.readValue(line, Job.class);
            TestOptions test = job.options();
            Request request = program.withOptions(test);
            if (player == null) {
                player = engine.player(request);
                String number = environment.get(Crew.Worker.NUMBER);
                if (number != null && !(engine.runtime(request) instanceof NodeRuntime.SharedJvm)) {
                    CpuAffinity.stay(Integer.parseInt(number));
                }
                out.accept(READY);
            }
            if (job.isToBeStored()) {
                out.accept(storer.store(test));
            } else {
                RunResult run = player.play(test, Journal.NOBODY);
                out.accept(Tally.of(job.run(), job.isVariant() ? run.asVariant() : run).toLine());
            }
        }
    }
}
