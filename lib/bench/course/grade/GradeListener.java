package bench.course.grade;

import module java.base;
import bench.course.discover.Submission;

/** Is notified of the progress while programs are graded. Its methods are never called concurrently. */
public interface GradeListener {

    GradeListener NONE = _ -> {};

    /** Receives a note from the search for programs, such as why a program was left out. */
    default void noted(String note) {}

    /** Is called when the search has found all programs, before their tests begin. */
    default void found(List<Submission> programs) {}

    /** Receives the grade of one program at one level. The grades of a program come in the order of its levels. */
    void graded(Grade grade) throws IOException;
}
