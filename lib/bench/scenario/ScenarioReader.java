package bench.scenario;

import module java.base;
import bench.base.io.LenientText;
import bench.base.shell.Arguments;
import bench.base.shell.Passwords;
import bench.history.FaultTarget;
import bench.history.FaultType;
import bench.history.format.Edn;
import bench.history.format.Keyword;
import bench.net.nemesis.Fates.Mishap;
import bench.run.Plan;
import bench.run.result.Reason;
import bench.workload.generator.Invocation;

/** Reads the text of a scenario as people write it, paste it, and send it. {@link Scenario} says what is in it. */
final class ScenarioReader {

    /** Markdown has such a line on both sides of a scenario. */
    private static final String CODE = "```";

    /** What a mail, a list in a chat, or a diff has in front of a line. */
    private static final Pattern QUOTED = Pattern.compile("^(?:(?:> ?)+|\\s*[-*\u2022] |\\+ ?)");

    private static final String TIME = "([0-9]{1,9}(?:\\.[0-9]{1,9})?)\\s*(?i:(m?s)(?:ec(?:ond)?s?)?)";
    private static final Pattern TIMED = Pattern.compile(TIME + "\\s+(\\S+)(?:\\s+(.*))?");
    private static final Pattern COMMA = Pattern.compile("([0-9]+),([0-9]+\\s*m?s)\\s.*");
    private static final Pattern MISHAP =
            Pattern.compile(
                    "(?i:(lose|double|delay))\\s+(\\S+?)\\s*->\\s*(\\S+)\\s+"
                            + "#?([1-9][0-9]{0,8})(?:\\s+until "
                            + TIME
                            + ")?");
    private static final Pattern WORKER = Pattern.compile("(.+?)(?:/([0-9]{1,4}))?");
    private static final String ALL = "all";
    private static final String FLAG = ":?[a-z-]+\\?";
    private static final Pattern CALL =
            Pattern.compile("(\\S+)(?:\\s+(?!" + FLAG + "(?:\\s|$))(.*?))?((?:\\s+" + FLAG + ")*)");

    private final Object file;
    private final ScenarioValidator check;
    private final List<String> title = new ArrayList<>();
    private final List<String> command = new ArrayList<>();
    private final List<String> expected = new ArrayList<>();
    private final List<Plan.Call> calls = new ArrayList<>();
    private final List<Plan.FaultChange> faults = new ArrayList<>();
    private final List<Mishap> mishaps = new ArrayList<>();

    /** @param check null if the test is not known yet */
    ScenarioReader(Object file, ScenarioValidator check) {
        this.file = file;
        this.check = check;
    }

    Scenario read(List<String> lines) {
        List<Consumer<String>> parts =
                List.of(
                        line -> command.addAll(Arguments.pasted(line)),
                        this::step,
                        line -> expected.add(Reason.parse(line).toString()));
        int part = 0;
        for (int i = 0; i < lines.size(); i++) {
            String line = QUOTED.matcher(LenientText.plain(lines.get(i))).replaceFirst("").strip();
            String said = LenientText.withoutComment(line);
            if (line.startsWith("#")
                    || part == 0
                            && command.isEmpty()
                            && !Arguments.isCommand(line)
                            && !line.isEmpty()
                            && !line.startsWith(CODE)
                            && !LenientText.isRule(line)) {
                title.add(lines.get(i).replaceFirst("^[^\\w#]*#", "").strip());
            } else if (LenientText.isRule(line)) {
                part++;
            } else if (!said.isEmpty() && !said.startsWith(CODE)) {
                if (part >= parts.size()) {
                    throw unreadable(i + 1, line, "nothing may follow the verdict");
                }
                try {
                    parts.get(part).accept(said);
                } catch (NumberFormatException e) {
                    throw unreadable(i + 1, line, "a number has only digits");
                } catch (IllegalArgumentException e) {
                    throw unreadable(i + 1, line, e.getMessage());
                }
            }
        }
        if (part == 0) {
            throw new LenientText.Unreadable(
                    file,
                    lines.size(),
                    "there is no line of " + Scenario.DASHES + " between the command and the scenario lines");
        }
        if (command.isEmpty()) {
            throw new LenientText.Unreadable(
                    file, 1, "a scenario must begin with a test command, as in: " + "test -w echo --nodes n0,n1");
        }
        List<String> words = Stream.concat(Stream.of("test"), Arguments.options(command).stream()).toList();
        calls.sort(Comparator.comparingLong(Plan.Call::nanos));
        faults.sort(Comparator.comparingLong(Plan.FaultChange::nanos));
        return new Scenario(
                String.join("\n", title), words, new Plan(calls, faults, mishaps, null), String.join("\n", expected));
    }

    private LenientText.Unreadable unreadable(int number, String line, String reason) {
        return new LenientText.Unreadable(file, number, reason + ": " + Passwords.maskRestOfLine(line));
    }

    private void step(String line) {
        Matcher mishap = MISHAP.matcher(line);
        Matcher timed = TIMED.matcher(line);
        Matcher comma = COMMA.matcher(line);
        if (mishap.matches()) {
            mishaps.add(
                    mishap(
                            mishap.group(1).toLowerCase(Locale.ROOT),
                            mishap.group(2),
                            mishap.group(3),
                            Long.parseLong(mishap.group(4)),
                            mishap.group(5) == null ? null : nanos(mishap.group(5), mishap.group(6))));
            check(check -> check.check(mishaps.getLast()));
        } else if (timed.matches()) {
            String rest = timed.group(4) == null ? "" : timed.group(4).strip();
            step(nanos(timed.group(1), timed.group(2)), timed.group(3), rest);
        } else if (comma.matches()) {
            throw new IllegalArgumentException(
                    "a time is written with a decimal point, as in " + comma.group(1) + "." + comma.group(2));
        } else {
            throw new IllegalArgumentException(
                    "a scenario line is \"SECONDS s  NODE OPERATION VALUE\", a fault, or "
                            + "\"lose NODE -> NODE #NUMBER\"");
        }
    }

    private void check(Consumer<ScenarioValidator> how) {
        Optional.ofNullable(check).ifPresent(how);
    }

    private static Mishap mishap(String word, String src, String dest, long number, Long until) {
        if (word.equals("delay") == (until == null)) {
            throw new IllegalArgumentException("a delay must end with \"until\", and no other line may");
        }
        return switch (word) {
            case "lose" -> new Mishap.Loss(src, dest, number);
            case "double" -> new Mishap.Duplication(src, dest, number);
            default -> new Mishap.Delay(src, dest, number, until);
        };
    }

    private void step(long nanos, String typed, String rest) {
        String word = typed.toLowerCase(Locale.ROOT);
        Optional<FaultType> fault =
                FaultType.OF_NEMESIS.stream()
                        .filter(each -> List.of(each.toString(), each.beginWords, each.endWords).contains(word))
                        .findFirst();
        if (word.equals("begin")) {
            String[] words = (rest + " ").split("\\s+", 2);
            change(nanos, known(words[0]), true, words[1].strip());
        } else if (word.equals("end")) {
            change(nanos, known(rest), false, "");
        } else if (fault.isPresent()) {
            change(nanos, fault.get(), !word.equals(fault.get().endWords), rest);
        } else {
            for (String node : named(typed)) {
                call(nanos, node, rest);
                check(check -> check.check(calls.getLast()));
            }
        }
    }

    /** The nodes that a step names. As long as the test is not known, {@code all} is one. */
    private List<String> named(String word) {
        return check != null && word.equalsIgnoreCase(ALL) && !check.nodes().contains(word)
                ? check.nodes()
                : List.of(word);
    }

    private void change(long nanos, FaultType fault, boolean begins, String target) {
        faults.add(new Plan.FaultChange(nanos, fault, begins, begins ? fault.parseTarget(target) : FaultTarget.ALL));
        check(check -> check.check(faults.getLast()));
    }

    private static FaultType known(String name) {
        return FaultType.named(name)
                .filter(FaultType.OF_NEMESIS::contains)
                .orElseThrow(() -> new IllegalArgumentException("there is no fault \"" + name + "\""));
    }

    private void call(long nanos, String name, String rest) {
        Matcher worker = WORKER.matcher(name);
        if (rest.startsWith("{") && worker.matches()) {
            calls.add(new Plan.Call(nanos, worker.group(1), worker(worker), RequestStep.read(rest)));
            return;
        }
        Matcher call = CALL.matcher(rest);
        if (!worker.matches() || !call.matches()) {
            throw new IllegalArgumentException("an operation is \"NODE OPERATION VALUE\"");
        }
        List<String> flags =
                Stream.of(call.group(3).strip().split("\\s+"))
                        .filter(flag -> !flag.isEmpty())
                        .map(flag -> flag.replace(":", ""))
                        .toList();
        Object value = call.group(2) == null || call.group(2).isEmpty() ? null : Edn.read(call.group(2));
        calls.add(
                new Plan.Call(
                        nanos, worker.group(1), worker(worker), new Invocation(call.group(1), steps(value), flags)));
    }

    private static int worker(MatchResult name) {
        return name.group(2) == null ? 0 : Integer.parseInt(name.group(2));
    }

    /** The steps of a transaction as a list of lists, whose texts in front are keywords; in JSON there are none. */
    private static Object steps(Object value) {
        return !(value instanceof List<?> list)
                ? value
                : list.stream()
                        .map(each -> {
                            List<Object> step = each instanceof List<?> parts ? new ArrayList<>(parts) : List.of();
                            if (!step.isEmpty() && step.getFirst() instanceof String name) {
                                step.set(0, Keyword.of(name));
                            }
                            return step.isEmpty() ? each : step;
                        })
                        .toList();
    }

    private static long nanos(String number, String unit) {
        return new BigDecimal(number).movePointRight(unit.equalsIgnoreCase("ms") ? 6 : 9).longValue();
    }
}
