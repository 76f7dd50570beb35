//JAVA 25+
//DEPS org.junit.jupiter:junit-jupiter:6.1.3
//SOURCES RaftSafety.java

import bench.testkit.Levels;
import org.junit.jupiter.api.Test;

// In this folder: maelstrom junit RaftTest.java
class RaftTest {

    @Test
    void keepsRaftsSafetyProperties() {
        Levels.assertPasses("7c", "raft.java", 1, RaftSafety.all());
    }
}
