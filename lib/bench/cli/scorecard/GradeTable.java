package bench.cli.scorecard;

import module java.base;
import bench.course.grade.Grade;

/** Formats the table of a scorecard, which has a row for each program and level. */
interface GradeTable {

    /** Returns the lines above the first row, without a final line break. */
    String headings();

    /** Returns the lines for a grade whose test has begun, without a final line break. */
    String row(Grade grade) throws IOException;
}
