package bench.node.preload.hook;

import module java.base;
import bench.base.Context;
import bench.base.io.Resource;
import bench.base.os.Children;
import bench.finding.Frame;
import bench.node.LaunchSpec;
import bench.node.preload.ShimBuild;
import bench.program.Cache;
import bench.program.ElfFile;

/**
 * Records the stacks from which a compiled program, such as one in C or Rust, writes its messages. The program must
 * have debug information.
 *
 * <p>The preloaded library {@code stack_hook.c} records each stack as a list of addresses. After the run,
 * {@code addr2line} turns those into source lines.
 */
final class NativeHook extends StackHook {

    /** Matches a location that addr2line prints, such as {@code /src/main.c:12} or {@code a.c:7 (discriminator 2)}. */
    private static final Pattern LOCATION =
            Pattern.compile("(?<file>.+):(?<line>\\d{1,9})(?: \\(discriminator \\d+\\))?");

    /** Matches a file that an interpreter runs: JavaScript, TypeScript, a JAR, Ruby, Perl or Lua. */
    private static final Pattern INTERPRETED_FILE = Pattern.compile(".*\\.(?:[cm]?[jt]s|jar|rb|pl|lua)");

    private final Context context;
    private final Path program;
    private final Path hookLibrary;
    private final Path addr2line;

    private NativeHook(Context context, Path program, Path hookLibrary, Path addr2line) throws IOException {
        this.context = context;
        this.program = program;
        this.hookLibrary = hookLibrary;
        this.addr2line = addr2line;
    }

    /**
     * Creates the hook for a program, and compiles {@code stack_hook.c} unless that is in the cache.
     *
     * @throws IOException if {@code addr2line} or a working C compiler is missing
     */
    static NativeHook of(LaunchSpec launch, Context context, Cache cache) throws IOException {
        Optional<Path> addr2line = context.onPath("addr2line");
        if (addr2line.isEmpty()) {
            throw new IOException("addr2line is missing (install binutils)");
        }
        Path program = executableOf(launch);
        String hookSource = Resource.text("bench/node/preload/hook/stack_hook.c");
        Path hookLibrary = new ShimBuild(context, cache).buildCompanionLibrary(hookSource);
        return new NativeHook(context, program, hookLibrary, addr2line.get());
    }

    private static Path executableOf(LaunchSpec launch) {
        return launch.folder().resolve(launch.commandLine().getFirst());
    }

    /**
     * Whether the program's native stacks lead to lines of the user's source. Go's stacks cannot be unwound in this
     * way, and those of an interpreter say nothing about the script that it runs.
     */
    static boolean supports(LaunchSpec launch) {
        Path executable = executableOf(launch);
        boolean hasLineNumbers = ElfFile.hasSection(executable, ".debug_line");
        boolean isGo = ElfFile.hasSection(executable, ".go.buildinfo");
        boolean isInterpreter = launch.commandLine().stream().skip(1).anyMatch(INTERPRETED_FILE.asMatchPredicate());
        return hasLineNumbers && !isGo && !isInterpreter;
    }

    @Override
    void install(Map<String, String> environment) {
        environment.merge("LD_PRELOAD", hookLibrary.toString(), (existing, hook) -> hook + ":" + existing);
    }

    /** Collects the addresses of all stacks first, so that one run of addr2line can resolve them. */
    @Override
    public void report() throws IOException {
        Set<String> addresses = new LinkedHashSet<>();
        for (Trace trace : traces()) {
            trace.readWrites().forEach(write -> addresses.addAll(write.stack()));
        }
        Map<String, List<Frame>> framesByAddress = resolve(List.copyOf(addresses));
        reportWrites(stack -> stack.stream().map(framesByAddress::get).flatMap(List::stream).toList());
    }

    /** Returns the frames at each address. An address in an inlined function has several. */
    private Map<String, List<Frame>> resolve(List<String> addresses) throws IOException {
        List<List<Frame>> frames = parseFrames(runAddr2line(addresses));
        if (frames.size() != addresses.size()) {
            throw new IOException("addr2line cannot read " + program);
        }

        Map<String, List<Frame>> framesByAddress = new HashMap<>();
        for (int i = 0; i < addresses.size(); i++) {
            framesByAddress.put(addresses.get(i), frames.get(i));
        }
        return framesByAddress;
    }

    /** Returns the output of addr2line, which repeats each address (-a) and includes inlined functions (-i). */
    private String runAddr2line(List<String> addresses) throws IOException {
        Path input = Files.write(folder().resolve("addresses"), addresses);
        ProcessBuilder builder = context.process(List.of(addr2line.toString(), "-a", "-i", "-e", program.toString()));
        return Children.capture(builder.redirectInput(input.toFile())).out();
    }

    /** Returns a list of frames for each address in the output, where an address is followed by its locations. */
    private static List<List<Frame>> parseFrames(String output) {
        List<List<Frame>> frames = new ArrayList<>();
        for (String line : output.lines().toList()) {
            Matcher location = LOCATION.matcher(line);
            if (line.startsWith("0x")) {
                frames.add(new ArrayList<>());
            } else if (location.matches() && !frames.isEmpty()) {
                frames.getLast().add(new Frame(location.group("file"), Integer.parseInt(location.group("line"))));
            }
        }
        return frames;
    }
}
