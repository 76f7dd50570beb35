package bench.course.grade;

import module java.base;

/** Whose programs are graded. */
sealed interface Author {

    /** The person who runs the bench. Passed levels and failures are remembered in the working directory. */
    record User() implements Author {}

    /**
     * One of a class. Each test has its own process and a timeout, so no program can keep the others from their
     * results. All students get the same search, and no failure is replayed.
     */
    record Student(String name, StudentFolder folder, Duration timeout) implements Author {}
}
