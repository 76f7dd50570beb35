package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.engine.Engine;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.jepsen.JepsenEngine;
import bench.engine.jepsen.RealMaelstrom;
import bench.scenario.SeedText;

/** Prints which engine a run uses and, for the simulator, whether the run's seed repeats it. */
record EnginePrinter(Context context) {

    void print(Engine engine, Request request) {
        TerminalStream out = context.out();
        switch (engine) {
            case SimEngine sim -> {
                String place = sim.runsInProcess(request) ? "in this JVM, " : "";
                String seed = SeedText.of(request.options().seed());
                String repeats = sim.isDeterministic(request) ? "repeats" : "may not repeat";
                out.printf("Engine: sim (%svirtual time; --seed %s %s this run)%n", place, seed, repeats);
            }
            case JepsenEngine jepsen -> {
                Optional<Path> installed = jepsen.maelstrom();
                if (installed.isPresent()) {
                    out.println("Engine: jepsen (upstream Maelstrom, " + installed.get() + ")");
                    RealMaelstrom.needs(context).ifPresent(out::println);
                }
            }
            default -> out.println("Engine: live (processes, in real time)");
        }
    }
}
