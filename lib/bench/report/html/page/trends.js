"use strict";

// For each level, lines over its tests: messages an operation, median and largest latency. With them stand fly.io's
// limits, and the best figure that was published. The scale is logarithmic, so that a third less is the same step down
// at 30 messages as at 3.

const MOST_POINTS = 50;
const DASHES = ["", "7 3", "2 3", "9 3 2 3"];
const TREND = {width: 320, height: 72, edge: 7};

/**
 * Shows the tests that have figures of several runs: first the levels in their order, and then the other tests, with
 * the latest on top. In a class, each person has trends of their own.
 */
function showTrends(tests, {levels, table}) {
  // Each point is an official run, with the verdict of its whole test.
  const ended = tests.filter(test => test.verdict !== "unfinished");
  const runs = ended.filter(test => test.official !== undefined).map(({official, verdict}) =>
      ({...official, verdict, isCorrect: official.verdict === "valid" || official.missesOnlyLimits}));
  const testOf = run => run.level ?? run.test;
  const position = ([test]) => {
    const index = levels.findIndex(level => level.name === test);
    return index < 0 ? levels.length : index;
  };
  const groups = d3.groups(runs.filter(run => run.test !== null), testOf, run => personOf(run, table));
  const shown = [];
  for (const [test, runsByPerson] of d3.sort(groups, position)) {
    for (const [person, ownRuns] of d3.sort(runsByPerson, ([name]) => name ?? "")) {
      const level = levels.find(({name}) => name === test) ?? levelForPlainTest(test, ownRuns[0].workload);
      const heading = person === undefined ? level.name : `${level.name}, ${shorten(person, 40)}`;
      const section = trends({...level, name: heading}, ownRuns);
      if (section !== null) {
        shown.push(section);
      }
    }
  }
  byId("trends").hidden = shown.length === 0;
  byId("levels").replaceChildren(...shown);
}

/** Describes a test that is no level as if it were one. Its title is its arguments, without the workload. */
function levelForPlainTest(test, workload) {
  return {name: workload, title: test.replace(/^-w \S+ /, ""), limits: {}};
}

/**
 * Returns the charts of one level, or null if it has none. A single value shows no trend, and gets no chart.
 *
 * @param runs of this level, the newest first
 */
function trends(level, runs) {
  const pointsOf = ({name}) => runs.filter(run => run[name] !== null).slice(0, MOST_POINTS).reverse();
  const valuesOf = measure => pointsOf(measure).filter(run => run.isCorrect).map(run => run[measure.name]);
  const hasChart = measure => valuesOf(measure).length > 1 && valuesOf(measure).some(value => value > 0);
  const charts = MEASURES.map(measure => {
    if (!hasChart(measure)) {
      return element("figure", {class: "trend"}); // keeps the place, so that columns stay columns
    }
    return trend(measure, pointsOf(measure), scriptsOf(runs), [
      {words: "limit", value: level.limits[measure.name] ?? 0},
      {words: "best published", value: measure.name === "messages" ? level.best ?? 0 : 0, note: level.note},
    ].filter(({value}) => value > 0));
  });
  return !MEASURES.some(hasChart) ? null : element("section", {class: "level"},
      element("div", {}, element("h3", {}, level.name), element("p", {}, shorten(level.title, 120)), scriptKeys(runs)),
      ...charts);
}

/** Which line is which script; nothing if there is only one. */
function scriptKeys(runs) {
  const scripts = scriptsOf(runs);
  return scripts.length < 2 ? "" : element("div", {}, ...scripts.map((file, i) =>
      element("div", {class: "key"}, svg("svg", {width: 26, height: 12}, svg("path", {d: "M0,6h26", ...stroke(i)})),
          nameOf(runs.find(run => run.file === file)))));
}

/** In the order of their names, so that each keeps its colour. */
function scriptsOf(runs) {
  return [...new Set(runs.map(run => run.file))].sort(byName);
}

function stroke(position) {
  return {stroke: `var(--type-${position % 8 + 1})`, "stroke-dasharray": DASHES[position % DASHES.length]};
}

/** One chart. Each run has a mark at its value, but only those with correct answers count for the lines. */
function trend({name, words, write}, runs, scripts, marks) {
  const values = runs.map(run => run[name]);
  const last = runs.findLast(run => run.isCorrect)[name];
  const {width, height, edge} = TREND;
  const x = d3.scalePoint(d3.range(runs.length), [edge, width - edge]);
  const [least, most] = d3.extent([...values, ...marks.map(({value}) => value)].filter(value => value > 0));
  const scale = d3.scaleLog([least / 1.2, most * 1.2], [height - edge, edge]);
  const y = value => value > 0 ? scale(value) : height - edge; // it has no place for 0
  const picture = svg("svg", {viewBox: `0 0 ${width} ${height}`, role: "img", "aria-label": `${words} over the runs`},
      ...marks.map(mark => svg("path", {d: `M0,${y(mark.value)}H${width}`, class: mark.words.split(" ")[0]})),
      ...scripts.map((file, position) => {
        const own = d3.range(runs.length).filter(i => runs[i].file === file && runs[i].isCorrect);
        const steps = d3.pairs(own).filter(([before, now]) => haveSameFaults(runs[before], runs[now]));
        return svg("path", {d: steps.map(d3.line(i => x(i), i => y(values[i]))).join(""), ...stroke(position)});
      }),
      ...runs.map((run, i) => point(run, x(i), y(values[i]), `var(--type-${scripts.indexOf(run.file) % 8 + 1})`,
          write(values[i]))));
  return element("figure", {class: "trend"},
      element("figcaption", {}, element("strong", {}, write(last)), ` ${words}`,
          element("div", {}, ...marks.flatMap(mark => [" ", element("span", {class: mark.words.split(" ")[0]},
              `${mark.words} ${write(mark.value)}${mark.note ?? ""}`)]))),
      picture);
}

/** A dot for a valid test, a cross for any other. */
function point(run, x, y, colour, value) {
  return svg("g", {}, run.verdict === "valid" ? svg("circle", {cx: x, cy: y, r: 3.5, fill: colour})
      : svg("path", {d: `M${x - 4},${y - 4}l8,8m0,-8l-8,8`, class: "cross"}),
  svg("title", {}, visible(`${value}, ${run.script}, ${timeOf(run)}, ${run.verdict}`)));
}

function svg(name, attributes, ...children) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  Object.entries(attributes).forEach(([key, value]) => made.setAttribute(key, value));
  made.append(...children);
  return made;
}
