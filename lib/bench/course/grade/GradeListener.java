package bench.course.grade;

import module java.base;
import bench.course.discover.Submission;

/** Follows the progress of a {@link Grader}. Calls never overlap. */
public interface GradeListener {

    GradeListener NONE = _ -> {};

    /** A remark from the search for programs, such as why one was left out. */
    default void noted(String note) {}

    /** All programs are found, and their tests begin. */
    default void found(List<Submission> programs) {}

    /** The grades of each program come in the order of its levels. */
    void graded(Grade grade) throws IOException;
}
