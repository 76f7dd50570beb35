"use strict";

// One test, or two side by side, on the page of all runs. Only two runs of the same test are a before and an after.

const MAX_TYPE_LENGTH = 40;
const MAX_NAMED_OPTIONS = 6;

/** The server's counts of messages, by the folder of a finished run. */
const countsByRun = new Map();

class Pair {

  /** The pair that the page shows. An earlier one may still be waiting for the server, and must not draw any more. */
  static #shown = null;

  /** @param tests one or two, the older first */
  constructor(tests) {
    this.tests = tests;
    this.isChange = tests.length === 2 && tests[0].isSameAs(tests[1]);
    this.showsChanges = this.isChange && tests[0].hasFaultsOf(tests[1]);
  }

  /** Fills in the section. The promise resolves when the messages by type are there, too, which can take seconds. */
  async show(levels) {
    Pair.#shown = this;
    this.showHeadline(levels);
    this.fill(byId("figures"), "", this.figureRows());

    const runs = this.tests.map(test => test.official);
    if (runs.some(run => run !== undefined && !countsByRun.has(run.folder))) {
      byId("types").hidden = true;
      byId("pair-note").textContent = "Counting the messages by type…";
    }
    const counts = await Promise.all(runs.map(countMessages));
    if (Pair.#shown === this) {
      this.showTypes(counts);
    }
  }

  showHeadline(levels) {
    if (this.tests.length === 2 && !this.isChange) {
      const [older, newer] = this.tests.map(test => test.first);
      const isOneScript = older.file !== null && older.file === newer.file;
      const title = isOneScript ? `Two different tests of ${nameOf(newer)}` : "Two different tests";
      byId("headline").replaceChildren(element("h2", {}, title));
      byId("answer").textContent = "Their scripts, options or engines differ, so this is no before and after.";
      byId("story").textContent = "";
      return;
    }
    const now = this.tests.at(-1);
    const level = levels.find(({name}) => name === now.first.level);
    byId("headline").replaceChildren(
        element("p", {class: `badge ${now.verdict}`}, VERDICTS[now.verdict]),
        element("h2", {}, linked(now.deciding, nameOf(now.first) || now.first.workload)),
        element("span", {}, level === undefined ? now.first.workload : `${level.name} ${level.title}`));
    byId("answer").textContent = this.isChange ? visible(describeChange(...this.tests)) : "";
    byId("story").textContent = visible(now.story || now.trouble);
  }

  /** Returns the rows with what differs between the tests, their verdicts, and their metrics. */
  figureRows() {
    const properties = {
      script: nameOf,
      level: run => run.level ?? run.workload,
      engine: run => run.engine,
    };
    const rows = [];
    for (const [name, read] of Object.entries(properties)) {
      const values = this.tests.map(test => read(test.first) || "–");
      if (values[0] !== values.at(-1)) {
        rows.push([name, ...values]);
      }
    }
    if (this.tests.length === 2) {
      const seeds = this.tests.map(test => test.official?.seed ?? "–");
      if (this.isChange && seeds[0] !== seeds[1]) {
        rows.push(["seed", ...seeds]);
      }
      rows.push(["verdict", ...this.tests.map(verdictOf)]);
      const logs = this.tests.map(linkToLogs);
      if (logs.some(link => link !== "")) {
        rows.push(["logs", ...logs]);
      }
    }
    for (const {name, words, write} of MEASURES) {
      const values = this.tests.map(test => test.metric(name));
      if (values.some(value => value !== null)) {
        rows.push(this.metricRow(words, values, write));
      }
    }
    return rows;
  }

  /** @param counts what `countMessages` has returned for each test */
  showTypes(counts) {
    const perOperation = ({types, operations}, type) =>
        types === undefined ? null : (Object.hasOwn(types, type) ? types[type] : 0) / Math.max(1, operations);
    const names = new Set(counts.flatMap(({types = {}}) => Object.keys(types)));
    const rows = d3.sort(names, type => -perOperation(counts.at(-1), type)).map(type =>
        this.metricRow(shorten(type, MAX_TYPE_LENGTH), counts.map(each => perOperation(each, type)), figure));
    this.fill(byId("types"), "messages per operation, by type", rows);
    byId("pair-note").textContent = [...new Set(counts.flatMap(({trouble = []}) => trouble))].join(" ");
  }

  /** Returns a row with a metric of each test, and for a before and an after also its change. */
  metricRow(name, values, write) {
    const cells = values.map(value => value === null ? "–" : write(value));
    if (!this.showsChanges || values.includes(null)) {
      return [name, ...cells];
    }
    const [before, now] = values;
    if (cells[0] === cells[1]) {
      return [name, ...cells, "same"];
    }
    const isFair = this.tests.every(test => test.verdict === "valid");
    const judgement = now < before ? "better" : "worse";
    return [name, ...cells, element("span", {class: isFair ? judgement : null}, describeDifference(before, now))];
  }

  /** Returns the heading of a test's column: its time, and those of its options that the other test lacks. */
  headingOf(test) {
    const optionsOf = ({first}) => first.test?.split(/ (?=--)/) ?? [];
    const other = this.tests.find(each => each !== test) ?? test;
    const hasSameWorkload = other.first.workload === test.first.workload;
    const own = hasSameWorkload ? optionsOf(test).filter(option => !optionsOf(other).includes(option)) : [];
    return element("div", {}, linked(test.deciding, timeOf(test.first)),
        ...own.slice(0, MAX_NAMED_OPTIONS).map(option => element("div", {}, shorten(option, MAX_TYPE_LENGTH))));
  }

  /** Fills a table that has a column for each test, or hides it if there are no rows. */
  fill(table, name, rows) {
    const headings = this.tests.map(test => this.headingOf(test));
    if (this.showsChanges) {
      headings.push("change");
    }
    const bodyRow = ([first, ...cells]) => element("tr", {}, element("th", {scope: "row"}, first),
        ...headings.map((_, i) => element("td", {class: "number"}, cells[i] ?? "")));
    table.hidden = rows.length === 0;
    table.replaceChildren(
        element("thead", {}, element("tr", {}, element("th", {scope: "col"}, name),
            ...headings.map(heading => element("th", {scope: "col", class: "number"}, heading)))),
        element("tbody", {}, ...rows.map(bodyRow)));
  }
}

/** Says whether the last edit has helped. Only the metrics of valid tests tell anything about that. */
function describeChange(before, now) {
  const word = ({verdict}) => VERDICTS[verdict].split(" ")[1];
  if (before.verdict === "valid" && now.verdict === "valid") {
    return before.hasFaultsOf(now) ? "Both runs are valid, so their metrics can be compared."
        : "Both runs are valid. Their faults differ, so compare their metrics only after a run with the same --seed.";
  }
  if (before.verdict !== now.verdict) {
    return `It is ${word(now)} now. The run before was ${word(before)}.`;
  }
  return `It is still ${word(now)}. The run before: ${before.story || word(before)}`;
}

/** Returns a text such as "−25 %" or "× 3" for two values that differ. */
function describeDifference(before, now) {
  if (before === 0) {
    return "new";
  }
  if (now === 0) {
    return "gone";
  }
  if (now >= 2 * before) {
    return `× ${figure(now / before)}`;
  }
  const percent = Math.max(1, Math.round(100 * Math.abs(now - before) / before));
  return `${now < before ? "−" : "+"}${percent} %`;
}

/**
 * Returns a run's `operations` and its messages by `types`, or else a sentence about the `trouble`.
 *
 * @param run the official run of a test; undefined if it has none
 */
async function countMessages(run) {
  if (run === undefined) {
    return {trouble: "A scenario or a shrunk run has too few operations for rates."};
  }
  if (countsByRun.has(run.folder)) {
    return countsByRun.get(run.folder);
  }
  try {
    const response = await fetch(`/messages.json?${encodeURIComponent(run.folder)}`);
    const counts = await response.json();
    if (run.verdict !== "unfinished") {
      countsByRun.set(run.folder, counts);
    }
    return counts;
  } catch (error) {
    return {trouble: "The server has not sent the messages by type."};
  }
}
