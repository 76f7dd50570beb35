"use strict";

// The page of all runs. It asks the server every second whether there is something new. It opens on the list of tests,
// and below that shows the chosen ones side by side.
//
// The address holds the ticked tests, the length of the list and the scroll position.

const POLL_MILLIS = 1000;

/** The list begins with this many rows, so that the comparison is at most a screen away. */
const FIRST_ROWS = 10;
const ROWS_PER_CLICK = 100;

let store = {levels: [], runs: [], table: null};

/** The ids of at most two tests, in the order in which they were ticked. */
let ticked = [];
let rowCount = FIRST_ROWS;

/** Draws the page. The promise resolves when its last table is there. */
async function show() {
  const tests = Test.allOf(store.runs);
  const pair = choosePair(tests);
  byId("none").hidden = tests.length > 0;
  byId("all").hidden = byId("pair").hidden = tests.length === 0;
  byId("newest").hidden = ticked.length === 0;
  showPeople(store.table);
  showList(tests, pair);
  showTrends(tests, store);
  if (tests.length > 0) {
    const [newest] = tests;
    document.title = visible(`Runs: ${VERDICTS[newest.verdict]} ${nameOf(newest.first) || newest.first.workload}`);
    await new Pair(pair).show(store.levels);
  }
}

/** Returns the two ticked tests, the older first. Otherwise it is the ticked or newest one, after its previous run. */
function choosePair(tests) {
  const chosen = tests.filter(test => ticked.includes(test.id));
  if (chosen.length === 2) {
    return chosen.reverse();
  }
  const ended = tests.filter(test => test.verdict !== "unfinished");
  const now = chosen[0] ?? ended[0] ?? tests[0];
  const before = tests.slice(tests.indexOf(now) + 1).find(test => ended.includes(test) && test.isSameAs(now));
  return [before, now].filter(test => test !== undefined);
}

// The list

function showList(tests, pair) {
  const listed = tests.filter((test, position) => position < rowCount || ticked.includes(test.id));
  const focusedId = document.activeElement?.dataset.run;
  byId("runs").tBodies[0].replaceChildren(...listed.map(test => row(test, pair.includes(test))));
  if (focusedId !== undefined) { // its checkbox has just been replaced
    document.querySelector(`[data-run="${CSS.escape(focusedId)}"]`)?.focus({preventScroll: true});
  }
  byId("older").hidden = listed.length === tests.length;
  byId("older").textContent = `Show older tests (${figure(tests.length - listed.length)})`;
}

function row(test, isChosen) {
  const time = timeOf(test.first);
  const box = element("input", {type: "checkbox", "aria-label": `Compare the test of ${time}`, "data-run": test.id,
    onchange: event => tick(test, event.target.checked)});
  box.checked = ticked.includes(test.id);
  return element("tr", {class: isChosen ? "chosen" : null},
      element("td", {}, box),
      element("td", {}, linked(test.deciding, time)),
      scriptCell(test.first),
      element("td", {}, test.first.level ?? test.first.workload),
      element("td", {class: "outcome"}, verdictOf(test), ` ${test.story}`,
          isSingleOfficialRun(test.runs) ? "" : linksToRuns(test),
          test.trouble === "" ? "" : element("div", {class: "trouble"}, test.trouble)),
      ...metricCells(test),
      element("td", {class: "files"}, element("a", {href: `/${encodePath(test.deciding.folder)}`}, "files"), " ",
          linkToLogs(test)));
}

/** Shows the name of the file in full, and its folder below it as far as that fits. */
function scriptCell(run) {
  const path = nameOf(run);
  const nameBegin = path.lastIndexOf("/") + 1;
  return element("td", {title: run.file === null ? null : visible(run.file)},
      element("div", {}, path.slice(nameBegin)), element("div", {class: "folder"}, path.slice(0, nameBegin)));
}

function linksToRuns({runs}) {
  return element("nav", {"aria-label": "The runs of this test"},
      ...runs.map(run => element("span", {}, verdictSign(run), linked(run, roleOf(run, runs)))));
}

function metricCells(test) {
  if (test.official === undefined) {
    return [element("td", {class: "no-rates", colspan: MEASURES.length}, "no rates")];
  }
  return MEASURES.map(({name, write}) =>
      element("td", {class: "number"}, test.metric(name) === null ? "" : write(test.metric(name))));
}

/** A third tick takes the first one away. */
function tick(test, isWanted) {
  choose(() => {
    const others = ticked.filter(id => id !== test.id);
    ticked = isWanted ? [...others, test.id].slice(-2) : others;
    show();
    if (ticked.length === 2) {
      byId("pair").scrollIntoView();
    }
  });
}

// The address

/** Null until the server's first answer, because an empty page cannot show what its address names. */
let address = null;

function choose(act) {
  byId("deleted").hidden = true;
  address.choose(act);
}

function readPlace() {
  const params = new URLSearchParams(ticked.map(id => ["run", id]));
  if (rowCount !== FIRST_ROWS) {
    params.set("rows", rowCount);
  }
  if (Math.round(scrollY) > 0) {
    params.set("y", Math.round(scrollY));
  }
  return params;
}

/** Draws the page as an address describes it, and leaves out what is mistyped or no longer stored. */
function showPlace(params) {
  const isStored = id => store.runs.some(run => run.firstRun === id);
  ticked = params.getAll("run").filter(isStored).slice(-2);
  rowCount = Math.max(FIRST_ROWS, Number(params.get("rows")) || 0);
  byId("deleted").hidden = params.getAll("run").every(isStored);

  // Until the last table has loaded, the page may be too short for this position.
  const y = Number(params.get("y")) || 0;
  document.body.style.minHeight = `${y + innerHeight}px`;
  show().then(() => document.body.style.minHeight = "");
  scrollTo(0, y);
  return true;
}

// The server

/** Identifies the answer that the page shows; empty before the first one. */
let entityTag = "";

async function poll() {
  const state = byId("state");
  try {
    const response = await fetch("/runs.json", {headers: {"If-None-Match": entityTag}});
    if (response.status === 200) {
      store = await response.json();
      entityTag = response.headers.get("ETag");
      show();
      address ??= new Address({read: readPlace, show: showPlace});
    }
    state.className = "";
    state.textContent = "New runs appear automatically.";
  } catch (error) {
    state.className = "ended";
    state.textContent = "The server does not answer. Start it again: maelstrom serve";
  }
  setTimeout(poll, POLL_MILLIS);
}

history.scrollRestoration = "manual"; // from the start, so that `Address` finds the page at its top
byId("newest").addEventListener("click", () => choose(() => {
  ticked = [];
  show();
}));
byId("older").addEventListener("click", () => choose(() => {
  rowCount += ROWS_PER_CLICK;
  show();
}));
poll();
