"use strict";

// The tests in a store, and how the page of all runs writes their names, times and metrics.

const MAX_STORY_LENGTH = 200;
const MAX_NAME_LENGTH = 60;

const MEASURES = [
  {name: "messages", words: "messages per operation", write: figure},
  {name: "median", words: "median latency", write: latency},
  {name: "max", words: "largest latency", write: latency},
];

/** The runs that one test has stored, such as its official run and a shrunk one. */
class Test {

  /** Returns the tests that have made these runs. In both lists, the newest comes first. */
  static allOf(runs) {
    const runsByTest = d3.group(runs.toReversed(), run => run.firstRun);
    return [...runsByTest.values()].map(ownRuns => new Test(ownRuns)).reverse();
  }

  /** @param runs the oldest first */
  constructor(runs) {
    this.runs = runs;
    /** Stands for the test where all of its runs agree, as on the script and the level. */
    this.first = runs[0];
    this.id = this.first.firstRun;
    /** The only run whose rates describe the node; undefined if the test is a scenario, or has failed before it. */
    this.official = runs.findLast(run => run.kind === "official");

    // Older releases stored no verdict of the test. A counterexample fails it even if its official run is valid.
    const withVerdict = runs.findLast(run => run.testVerdict !== null);
    const isCounterexample = run => run.kind !== "official" && isFailure(run.verdict);
    const mainRun = this.official ?? runs.at(-1);
    this.verdict = withVerdict?.testVerdict ?? (runs.findLast(isCounterexample) ?? mainRun).verdict;
    this.error = withVerdict?.testError ?? null;

    const failingRun = runs.findLast(run => isFailure(run.verdict) && run.verdict === this.verdict);
    /** The run that explains the verdict best. */
    this.deciding = failingRun ?? mainRun;
  }

  /** Whether another test had the same options, script and engine. */
  isSameAs(other) {
    return this.first.test !== null && ["test", "file", "engine"].every(key => this.first[key] === other.first[key]);
  }

  /** Whether another test of the same kind had the same faults, if any. Only then is a difference due to an edit. */
  hasFaultsOf(other) {
    return haveSameFaults(this.official ?? this.first, other.official ?? other.first);
  }

  /** Returns a metric of the official run, or null if there is none. */
  metric(name) {
    return this.official?.[name] ?? null;
  }

  /** The first error or the warning in one line; empty if there is neither. */
  get story() {
    return shorten(this.error ?? this.deciding.story ?? "", MAX_STORY_LENGTH);
  }

  /** Names the files of its runs that cannot be read; empty if there are none. */
  get trouble() {
    return this.runs.flatMap(run => run.trouble ?? []).join("; ");
  }
}

function haveSameFaults(run, other) {
  return !run.hasFaults || run.seed !== null && run.seed === other.seed;
}

function isFailure(verdict) {
  return !["valid", "unfinished"].includes(verdict);
}

function latency(millis) {
  return millis < 10_000 ? `${figure(millis)} ms` : `${figure(millis / 1000)} s`;
}

/** Returns the script of a run, or the end of a long path. Empty if it is not known. */
function nameOf({script}) {
  if (script === null) {
    return "";
  }
  return script.length <= MAX_NAME_LENGTH ? script : `…${script.slice(-MAX_NAME_LENGTH)}`;
}

/** Returns when a run began, without the date if that is today's. */
function timeOf(run) {
  return run.began === null ? run.folder.split("/")[1] : run.began.replace(d3.timeFormat("%Y-%m-%d ")(new Date()), "");
}

/** Returns a text that leads to the report of a run, if it has one. */
function linked(run, text) {
  return run.hasReport ? element("a", {href: `/${encodePath(run.folder)}/report.html`}, text) : text;
}

/** Returns a link to the logs of the run that explains a test, or else of another run that has any. */
function linkToLogs({deciding, runs}) {
  const run = [deciding, ...runs].find(({hasLogs}) => hasLogs);
  return run === undefined ? "" : element("a", {href: `/${encodePath(run.folder)}/node-logs/`}, "logs");
}

function verdictOf({verdict}) {
  return element("span", {class: `verdict ${verdict}`}, VERDICTS[verdict]);
}
