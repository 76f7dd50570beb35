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
 * Records the stacks of a compiled program with debug information, such as one in C or Rust. {@code stack_hook.c}
 * records addresses, and {@code addr2line} turns them into lines.
 */
final class NativeHook extends StackHook {

    private static final Pattern LOCATION = Pattern.compile("(.+):(\\d{1,9})(?: \\(discriminator \\d+\\))?");

    private final Context context;
    private final Path program;
    private final Path library;
    private final Path addr2line;

    private NativeHook(Context context, Path program, Path library, Path addr2line) throws IOException {
        this.context = context;
        this.program = program;
        this.library = library;
        this.addr2line = addr2line;
    }

    static NativeHook of(LaunchSpec launch, Context context, Cache cache) throws IOException {
        Path addr2line =
                context.onPath("addr2line")
                        .orElseThrow(() -> new IOException("addr2line is missing (install binutils)"));
        return new NativeHook(
                context,
                program(launch),
                new ShimBuild(context, cache).companion(Resource.text("bench/node/preload/hook/stack_hook.c")),
                addr2line);
    }

    private static Path program(LaunchSpec launch) {
        return launch.folder().resolve(launch.words().getFirst());
    }

    /**
     * Whether the program has line numbers. Go's stacks cannot be unwound in this way, and those of an interpreter say
     * nothing about the script among its arguments.
     */
    static boolean suits(LaunchSpec launch) {
        List<String> sections = ElfFile.sectionNames(program(launch));
        return sections.contains(".debug_line")
                && !sections.contains(".go.buildinfo")
                && launch.words().stream().skip(1).noneMatch(word -> word.matches(".*\\.(?:[cm]?[jt]s|jar|rb|pl|lua)"));
    }

    @Override
    void install(Map<String, String> environment) {
        environment.merge("LD_PRELOAD", library.toString(), (given, ours) -> ours + ":" + given);
    }

    @Override
    public void report() throws IOException {
        Map<Trace, List<Write>> writes = new LinkedHashMap<>();
        for (Trace trace : traces()) {
            writes.put(trace, trace.writes());
        }
        Map<String, List<Frame>> frames =
                resolve(
                        writes.values().stream()
                                .flatMap(List::stream)
                                .flatMap(write -> write.stack().stream())
                                .distinct()
                                .toList());
        writes.forEach((trace, all) ->
                all.forEach(write ->
                        trace.listener()
                                .wrote(
                                        write.text(),
                                        write.stack().stream()
                                                .flatMap(address -> frames.get(address).stream())
                                                .toList(),
                                        List.of())));
    }

    /** The frames at each address. There are several where functions were inlined. */
    private Map<String, List<Frame>> resolve(List<String> addresses) throws IOException {
        Path input = Files.write(folder().resolve("addresses"), addresses);
        Path output = folder().resolve("locations");
        Process process =
                Children.start(
                        context.process(List.of(addr2line.toString(), "-a", "-i", "-e", program.toString()))
                                .redirectInput(input.toFile())
                                .redirectOutput(output.toFile())
                                .redirectError(ProcessBuilder.Redirect.DISCARD));
        process.onExit().join();
        Children.killAlone(process);
        List<List<Frame>> frames = new ArrayList<>();
        for (String line : new String(Files.readAllBytes(output), StandardCharsets.UTF_8).lines().toList()) {
            Matcher location = LOCATION.matcher(line);
            if (line.startsWith("0x")) {
                frames.add(new ArrayList<>());
            } else if (location.matches() && !frames.isEmpty()) {
                frames.getLast().add(new Frame(location.group(1), Integer.parseInt(location.group(2))));
            }
        }
        if (frames.size() != addresses.size()) {
            throw new IOException("addr2line cannot read " + program);
        }
        return IntStream.range(0, addresses.size()).boxed().collect(Collectors.toMap(addresses::get, frames::get));
    }
}
