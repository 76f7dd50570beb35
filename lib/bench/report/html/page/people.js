"use strict";

// The tables of a class: how far each person has come, what went wrong at the first level that fails, and what the
// passed levels cost.

const MARKS = {valid: "✓", invalid: "✗", unknown: "?", broken: "✗", refused: "✗", waiting: "…",
  "not started": "○"};
const SIGNS = [["valid", "✓", "passed"], ["invalid", "✗", "fails"], ["unknown", "?", "no verdict"],
  ["waiting", "…", "not tested yet"], ["", "○", "not started"], ["", "·", "no program"]];

/** @param table null if nobody has judged a class here */
function showPeople(table) {
  byId("class").hidden = table === null;
  if (table === null) {
    return;
  }
  const {levels, people} = table;
  const head = ["name", "passed", ...levels, "first failure"];
  byId("people").replaceChildren(
      element("thead", {}, element("tr", {}, ...head.map(name => element("th", {scope: "col"}, name)))),
      element("tbody", {}, ...people.map(person => personRow(person, levels))));
  byId("signs").replaceChildren(...SIGNS.map(([ending, mark, words]) =>
      element("span", {class: "key"}, element("span", {class: `verdict ${ending}`}, mark), words)));
  showCosts(table.costs);
}

/** The files of former releases have no costs. */
function showCosts({title, headings, rows} = {rows: []}) {
  byId("costs").replaceChildren(
      ...rows.length === 0 ? [] : [table(title, headings, rows, [...headings.keys()].slice(1))]);
}

/** The person whose program a run has tested; undefined if nobody has judged a class here. */
function personOf(run, table) {
  return table?.people.find(({name}) => run.file?.includes(`/${name}/`))?.name;
}

/** @param waiting the levels that are not tested yet; files of former releases do not say */
function personRow({name, endings, failed, story, run, waiting = []}, levels) {
  const passed = Object.values(endings).filter(ending => ending === "valid").length;
  const why = [failed, shorten(story, 200)].filter(text => text !== "").join(": ");
  const address = run === null ? null : `/${encodePath(run)}/report.html`;
  const state = level => endings[level] ?? (waiting.includes(level) ? "waiting" : "");
  return element("tr", {},
      element("th", {scope: "row", title: visible(name)}, name),
      element("td", {class: "number"}, String(passed)),
      ...levels.map(level => element("td", {title: state(level)},
          element("span", {class: `verdict ${state(level)}`}, MARKS[state(level)] ?? "·"))),
      element("td", {}, address === null ? why : element("a", {href: address}, why)));
}
