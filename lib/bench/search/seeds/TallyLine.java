package bench.search.seeds;

import module java.base;
import bench.base.Version;
import bench.base.text.Printable;
import bench.run.result.Reason;
import bench.workload.file.Reach;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The line of JSON in which a {@link Tally} is stored, or sent to another process. Its components are the JSON fields:
 *
 * <pre> {"command":["test","-w","broadcast"],"seeds":"1..1000","shard":"3/16","ran":63,
 * "failures":[{"seed":203,"reason":"invalid: lost"}],"version":1}
 * </pre>
 *
 * <p>The line of a soak also has its counts: {@code "operations":500,"messages":2004,"faults":31}. A field that a line
 * does not have is null here.
 */
@JsonInclude(Include.NON_NULL)
public record TallyLine(
        List<String> command,
        String seeds,
        String shard,
        Long ran,
        List<FailedRun> failures,
        @JsonInclude(Include.NON_EMPTY) SortedMap<Long, String> warnings,
        Integer version,
        Long operations,
        Long messages,
        Long faults,
        Reach reach) {

    /** The value of {@code cause} by which the format marks a failure that may be chance. */
    private static final String CHANCE_MARK = "a single duplicate can be chance";

    private static final List<String> COUNT_FIELDS = List.of("operations", "messages", "faults", "reach");
    private static final int SHOWN_CHARACTERS = 60;
    private static final JsonMapper JSON = JsonMapper.builder().enable(JsonReadFeature.ALLOW_TRAILING_COMMA).build();

    /** An element of {@code failures}. */
    @JsonInclude(Include.NON_EMPTY)
    record FailedRun(Long seed, String reason, String test, String cause, String exception) {

        FailedRun {
            Stream.of(seed, reason).forEach(Objects::requireNonNull);
            cause = Objects.requireNonNullElse(cause, "");
            exception = Objects.requireNonNullElse(exception, "");
        }

        static FailedRun of(Tally.Failure run) {
            String test = run.repeatCommand().orElse(null);
            String cause = run.mayBeChance() ? CHANCE_MARK : run.cause();
            return new FailedRun(run.seed(), run.reason().toString(), test, cause, run.exception());
        }

        Tally.Failure toFailure() {
            boolean mayBeChance = cause.equals(CHANCE_MARK);
            String realCause = mayBeChance ? "" : cause;
            return new Tally.Failure(
                    seed, Reason.parse(reason), Optional.ofNullable(test), realCause, exception, mayBeChance);
        }
    }

    /** Signals a line that is not what it should be, or only a part of it. */
    static final class Damaged extends IllegalArgumentException {

        private Damaged(String message) {
            super(message);
        }
    }

    /** Refuses a line that lacks a required field. Jackson reports that as one of its own exceptions. */
    public TallyLine {
        Stream.of(command, seeds, shard, ran, failures).forEach(Objects::requireNonNull);
        command = List.copyOf(command);
        failures = List.copyOf(failures);
        if (operations != null || command.indexOf("soak") == 0) {
            Stream.of(operations, messages, faults).forEach(Objects::requireNonNull);
        }
    }

    /** Returns the line of a tally. That of a sweep has no counts. */
    public static String write(Tally tally) {
        ObjectNode json = JSON.valueToTree(of(tally));
        if (tally.isOfSweep()) {
            json.remove(COUNT_FIELDS);
        }
        return JSON.writeValueAsString(json);
    }

    private static TallyLine of(Tally tally) {
        Seeds seeds = tally.seeds();
        return new TallyLine(
                tally.command(),
                seeds.range(),
                seeds.shard() + "/" + seeds.shards(),
                tally.ran(),
                tally.failures().stream().map(FailedRun::of).toList(),
                tally.warnings(),
                Version.FILES,
                tally.counts().operations(),
                tally.counts().messages(),
                tally.counts().faults(),
                tally.counts().reach().equals(Reach.NONE) ? null : tally.counts().reach());
    }

    /** Reads what {@link #write} has made. Throws an {@link IllegalArgumentException} for anything else. */
    public static Tally parse(String line) {
        boolean isPrettyPrinted = line.strip().matches("[\\[{]");
        String complaint =
                isPrettyPrinted
                        ? "a result must be on one line, as jq -c writes it"
                        : "it is not a line that a soak or --shard printed";
        try {
            JsonNode json = JSON.readTree(jsonIn(line)).asObject();
            Version.check("the line of " + json.path("command"), json.path(Version.FIELD).asLong(0));
            return JSON.treeToValue(json, TallyLine.class).toTally();
        } catch (Version.Newer e) {
            throw e; // it is not damaged
        } catch (JacksonException e) {
            throw new Damaged(complaint + ": " + shown(line));
        } catch (IllegalArgumentException e) {
            throw new Damaged(complaint + " (" + e.getMessage() + "): " + shown(line));
        }
    }

    private Tally toTally() {
        return new Tally(
                command,
                Seeds.parse(seeds).shard(shard),
                ran,
                failures.stream().map(FailedRun::toFailure).toList(),
                toCounts(),
                Objects.requireNonNullElseGet(warnings, TreeMap::new));
    }

    private Tally.Counts toCounts() {
        if (operations == null) {
            return Tally.Counts.NONE;
        }
        return new Tally.Counts(operations, messages, faults, Objects.requireNonNullElse(reach, Reach.NONE));
    }

    /** Returns the JSON in a line that people or tools may have changed, such as a log with the time in front. */
    static String jsonIn(String line) {
        return line.strip()
                .replaceFirst("^.*?(?=\\{\\s*\"(command|seeds|shard|ran|failures)\")", "")
                .replaceFirst("(?<=})[\\s,\\]]+$", "");
    }

    /** Returns the beginning of a line, for a complaint about it. */
    public static String shown(String line) {
        String text = Printable.text(line.strip());
        return text.length() <= SHOWN_CHARACTERS ? text : text.substring(0, SHOWN_CHARACTERS) + "…";
    }
}
