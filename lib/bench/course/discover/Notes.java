package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.program.discover.FoundProgram;

/** Collects sentences for the user about the search for programs, such as why a program was not tested. */
final class Notes {

    private final Context context;
    private final List<String> sentences = new ArrayList<>();

    Notes(Context context) {
        this.context = context;
    }

    /** Returns the notes in the order in which they were added. */
    List<String> all() {
        return sentences;
    }

    void add(String note) {
        sentences.add(note);
    }

    /**
     * Adds one note for several programs, such as "a.py was not tested: … The same holds for b.py, c.py."
     *
     * @param programs  at least one
     * @param statement the rest of a sentence that begins with a program's name
     */
    void addAbout(List<FoundProgram> programs, String statement) {
        List<String> names =
                programs.stream().map(program -> program.labelWithPath(context.shown(program.file()))).toList();
        String note = names.getFirst() + " " + statement;

        List<String> otherNames = names.subList(1, names.size());
        if (!otherNames.isEmpty()) {
            String fullStop = statement.endsWith(".") ? "" : ".";
            note += fullStop + " The same holds for " + String.join(", ", otherNames) + ".";
        }
        add(note);
    }

    /** Adds a note that a program does not start properly, and that another one is tested in its place. */
    void addReplaced(FoundProgram program, StartChecker.Result start) {
        String reason = start.error().orElse("does not answer init, and another program serves its workload.");
        add(context.shown(program.file()) + " was not tested: it " + reason);
    }
}
