package bench.course.grade;

import module java.base;

/** The person whose programs are graded. Users grading their own work are treated differently from students. */
sealed interface Author {

    /** The person who runs the bench. Passed levels and failing runs are remembered in the working directory. */
    record User() implements Author {}

    /**
     * A student in a class that is graded as a whole. Each test runs in a separate process with a timeout, so that one
     * student's program cannot keep the others from getting their results. All students get the same randomized runs,
     * and no earlier failure is replayed.
     *
     * @param timeout how long one test may take, in real time
     */
    record Student(String name, StudentFolder folder, Duration timeout) implements Author {}
}
