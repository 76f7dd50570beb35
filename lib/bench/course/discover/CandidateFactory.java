package bench.course.discover;

import module java.base;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.OwnTest;
import bench.course.discover.Candidate.Evidence;
import bench.program.discover.FoundProgram;

/**
 * Infers the workload and the levels of a program from the names in its path, and returns them as a {@link Candidate}.
 * For example, {@code broadcast/3b/main.py} is for level 3b, and {@code kafka.py} may be for any Kafka level.
 *
 * @param home the root of this project, which has the catalogue of tests
 * @param top  the root of the repository that is searched
 */
record CandidateFactory(Path home, Path top) {

    /** Matches a folder name with a level of challenge 3, 5 or 6, such as {@code glomers-3b} or {@code ch05a}. */
    private static final Pattern HAS_LEVEL_NUMBER = Pattern.compile("(.*[^0-9a-zA-Z])?(ch|challenge)?0?[356][a-e].*");

    /**
     * Takes the workload from the program's {@code // test:} comment, or from its name, or else from the name of a
     * folder around it. Returns empty if none of these gives a workload.
     */
    Optional<Candidate> fromNames(FoundProgram program) throws IOException {
        Optional<String> workload = workloadOfProgram(program);
        if (workload.isPresent()) {
            return Optional.of(create(program, workload.get(), Evidence.WORKLOAD_IN_NAME, program.file()));
        }

        // The folder's name describes only an entry point. A file such as broadcast/util.py may be just a module.
        boolean hasExtension = program.name().contains(".");
        boolean isEntryPoint = isNamedAfterItsFile(program) && (GenericNames.isGeneric(program) || !hasExtension);
        return isEntryPoint ? fromFolders(program) : Optional.empty();
    }

    /**
     * Returns the same program as a candidate for a later challenge, if a folder around it names one. People begin a
     * challenge by copying an earlier one, and keep the old name, as in {@code broadcast/target/debug/echo}.
     */
    Optional<Candidate> asCopyForLaterChallenge(Candidate original) throws IOException {
        return fromFolders(original.program())
                .filter(copy -> !copy.namedBy().equals(top))
                .filter(copy -> positionInCourse(copy.workload()) > positionInCourse(original.workload()));
    }

    /** Returns the candidate for a program whose workload was found by a probe. Names may still narrow its levels. */
    Candidate fromProbe(FoundProgram program, String workload) {
        return create(program, workload, Evidence.PROBE, program.file());
    }

    /** Returns the workload that the program's own comment or name gives. */
    private Optional<String> workloadOfProgram(FoundProgram program) throws IOException {
        Path file = program.file();
        Optional<String> workload =
                isNamedAfterItsFile(program) ? OwnTest.workload(home, file) : workloadInName(Path.of(program.name()));

        // In broadcast/part5.py, the file's name alone would mean challenge 5, Kafka. So the folder's workload takes
        // precedence, unless a comment in the file names another workload than the file's name does.
        if (isPartOfEnclosingChallenge(file) && workload.equals(workloadInName(file))) {
            return workloadInName(file.getParent());
        }
        return workload;
    }

    /** Whether a program has its file's name, and not one that the manifest of its project gives it. */
    private static boolean isNamedAfterItsFile(FoundProgram program) {
        return program.name().equals(program.file().getFileName().toString());
    }

    /** Takes the workload from the innermost folder whose name has one. */
    private Optional<Candidate> fromFolders(FoundProgram program) throws IOException {
        for (Path folder : enclosingFolders(program)) {
            boolean mayNamePerson = folder.equals(top);
            Optional<String> workload = mayNamePerson ? OwnTest.workloadInWords(home, folder) : workloadInName(folder);
            if (workload.isPresent() && !isPartOfEnclosingChallenge(folder)) {
                return Optional.of(create(program, workload.get(), Evidence.WORKLOAD_IN_NAME, folder));
            }
        }
        return Optional.empty();
    }

    /**
     * Whether a file or folder is a numbered part of the challenge that its parent folder names. The name {@code part5}
     * alone means challenge 5, Kafka, but {@code broadcast/part5} means level 3e.
     */
    private boolean isPartOfEnclosingChallenge(Path path) throws IOException {
        boolean isNumberedPart = LevelNames.NUMBERED_PART.matcher(nameOf(path)).matches();
        boolean isInSubfolder = path.getNameCount() > top.getNameCount() + 1;
        return isNumberedPart && isInSubfolder && workloadInName(path.getParent()).isPresent();
    }

    /** Creates a candidate for the levels that its names single out, or else for all levels of the workload. */
    private Candidate create(FoundProgram program, String workload, Evidence evidence, Path namedBy) {
        List<Challenge> namedLevels = LevelNames.levelsIn(namesThatMayHaveLevel(program, namedBy), workload);
        int depth = program.file().getNameCount() - top.getNameCount();
        if (namedLevels.isEmpty()) {
            return new Candidate(program, workload, LevelNames.allLevelsOf(workload), evidence, namedBy, depth);
        }
        return new Candidate(program, workload, namedLevels, Evidence.LEVEL_IN_NAME, namedBy, depth);
    }

    /**
     * Returns the program's name, followed by the names of the folders around it. The top folder counts only if it
     * names the workload or a level's number: a repository named {@code glomers-c} may just be written in C.
     */
    private List<String> namesThatMayHaveLevel(FoundProgram program, Path namedBy) {
        boolean includesTop = namedBy.equals(top) || HAS_LEVEL_NUMBER.matcher(nameOf(top)).matches();

        List<String> names = new ArrayList<>(List.of(program.name()));
        for (Path folder : enclosingFolders(program)) {
            if (includesTop || !folder.equals(top)) {
                names.add(nameOf(folder));
            }
        }
        return names;
    }

    /** Returns the folders around the program's source, from the innermost to the top of the repository. */
    private List<Path> enclosingFolders(FoundProgram program) {
        List<Path> folders = new ArrayList<>();
        Path folder = program.source().getParent();
        while (folder != null && folder.startsWith(top)) {
            folders.add(folder);
            folder = folder.getParent();
        }
        return folders;
    }

    private Optional<String> workloadInName(Path path) throws IOException {
        return OwnTest.workloadInName(home, path);
    }

    /** Returns the index of the workload's first level, or -1 if no level has this workload. */
    private static int positionInCourse(String workload) {
        return Catalogue.levels().stream().map(Challenge::workload).toList().indexOf(workload);
    }

    /** Returns the last element of a path. It does not fail for the root directory, which has none. */
    private static String nameOf(Path path) {
        return String.valueOf(path.getFileName());
    }
}
