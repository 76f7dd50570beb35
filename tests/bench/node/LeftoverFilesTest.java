import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.node.NodeFactory;
import bench.node.threads.ThreadedProgram;
import bench.node.threads.stall.StallPlaces;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that a program has left outside its disks are known to every factory of its nodes. */
class LeftoverFilesTest {

    @Test
    void aDerivedFactoryKnowsTheProgramsFiles(@TempDir Path folder) throws IOException {
        Path file = Files.createFile(folder.resolve("state"));
        ThreadedProgram program = SampleProgram.named("ProcessSamples").load();
        program.leftovers().add(file.toFile());

        NodeFactory stalled = program.withStallStrategy(StallPlaces.watched(_ -> {}));
        assertEquals(List.of(file), stalled.leftovers().listExisting());
        assertEquals(List.of(file), stalled.madeBy(stalled::create).leftovers().listExisting());
    }
}
