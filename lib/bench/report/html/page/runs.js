"use strict";

// The page of all runs. It asks the server every second whether there is something new. On top stand two runs side by
// side: the newest and the one before of the same test and script, or those that somebody has ticked.

const PAUSE = 1000;
const MOST_ROWS = 300;
const LONGEST_STORY = 200;
const LONGEST_NAME = 60;
const VERDICTS = {
  valid: "✓ valid", invalid: "✗ invalid", unknown: "? unknown", broken: "✗ aborted", unfinished: "… unfinished",
};

let store = {levels: [], runs: [], table: null};
let ticked = []; // folders
let pair = []; // one run or two, the older first
const messagesOf = new Map();

function show() {
  const {runs} = store;
  const chosen = runs.filter(run => ticked.includes(run.folder)).reverse();
  pair = chosen.length === 2 ? chosen : newestPair(runs);
  byId("none").hidden = runs.length > 0;
  byId("all").hidden = runs.length === 0;
  byId("newest").hidden = ticked.length === 0;
  byId("older").textContent = runs.length <= MOST_ROWS ? ""
      : `${plural(runs.length - MOST_ROWS, "older run")} in store/`;
  showPeople(store.table);
  showPair();
  showTrends(store);
  byId("runs").tBodies[0].replaceChildren(...runs.slice(0, MOST_ROWS).map(row));
}

/** The newest run, after the last one before it of the same test and script, if there is one. */
function newestPair(runs) {
  const ended = runs.filter(run => run.verdict !== "unfinished");
  const [newest, ...others] = ended.length > 0 ? ended : runs;
  const before = others.find(run => newest.test !== null && run.test === newest.test && run.file === newest.file);
  return [before, newest].filter(run => run !== undefined);
}

async function showPair() {
  byId("pair").hidden = pair.length === 0;
  if (pair.length === 0) {
    return;
  }
  const shown = pair;
  const now = shown.at(-1);
  const level = store.levels.find(({name}) => name === now.level);
  const name = nameOf(now) || now.workload;
  document.title = visible(`${VERDICTS[now.verdict]}: ${name}`);
  byId("headline").replaceChildren(element("p", {class: `badge ${now.verdict}`}, VERDICTS[now.verdict]),
      element("h1", {}, linked(now, name)),
      element("span", {}, level === undefined ? now.workload : `${level.name} ${level.title}`));
  byId("story").replaceChildren(visible(shorten(now.story ?? now.trouble ?? "", LONGEST_STORY)));
  byId("answer").textContent = shown.length < 2 ? "" : visible(answer(...shown));
  fillPair(byId("figures"), "", [
    ...(shown.length < 2 ? [] : [["verdict", ...shown.map(verdict)]]),
    ...MEASURES.filter(({name}) => shown.some(run => run[name] !== null))
        .map(({name, words, write}) => compared(words, shown.map(run => run[name]), write)),
    ...["script", "level", "engine"].filter(name => shown[0][name] !== now[name])
        .map(name => [name, ...shown.map(run => (name === "script" ? nameOf(run) : run[name]) || "–")])]);
  const messages = await Promise.all(shown.map(messagesByType));
  if (shown === pair) { // and nobody has chosen others meanwhile
    showTypes(messages);
  }
}

/** Whether the last change has helped. Only figures of valid runs say anything of it. */
function answer(before, now) {
  const [was, is] = [before.verdict === "valid", now.verdict === "valid"];
  const word = ({verdict}) => verdict === "broken" ? "aborted" : verdict;
  return is && was ? "Both runs are valid, so their metrics can be compared."
      : is ? `It is valid now. The run before was ${word(before)}.`
      : was ? `It is ${word(now)} now. The run before was valid.`
      : `It is still ${word(now)}. The run before: ${shorten(before.story ?? word(before), LONGEST_STORY)}`;
}

/** A text that leads to the report of a run, if it has one. */
function linked(run, text) {
  return run.hasReport ? element("a", {href: `${addressOf(run)}/report.html`}, text) : text;
}

/** The script of a run; of a long path the end. Empty if it is not known. */
function nameOf({script}) {
  return script === null ? "" : script.length <= LONGEST_NAME ? script : `…${script.slice(-LONGEST_NAME)}`;
}

function addressOf(run) {
  return `/${run.folder.split("/").map(encodeURIComponent).join("/")}`;
}

/** @param messages of each run, by type */
function showTypes(messages) {
  const perOperation = ({types, operations}, type) => (types?.[type] ?? 0) / Math.max(1, operations);
  const types = [...new Set(messages.flatMap(each => Object.keys(each.types ?? {})))]
      .sort((a, b) => perOperation(messages.at(-1), b) - perOperation(messages.at(-1), a));
  fillPair(byId("types"), "messages by type",
      types.map(type => compared(shorten(type, 40), messages.map(each => perOperation(each, type)), figure)));
  byId("types").hidden = types.length === 0;
  byId("pair-note").textContent = [...new Set(messages.map(each => each.trouble ?? ""))].join(" ").trim();
}

/** A run that goes on has no count that stays. */
async function messagesByType(run) {
  const known = messagesOf.get(run.folder);
  if (known !== undefined) {
    return known;
  }
  const answer = await fetch(`/messages.json?${encodeURIComponent(run.folder)}`);
  const messages = await answer.json();
  if (run.verdict !== "unfinished") {
    messagesOf.set(run.folder, messages);
  }
  return messages;
}

function fillPair(made, name, rows) {
  const times = pair.map(run => element("th", {scope: "col", class: "number"}, timeOf(run)));
  made.replaceChildren(
      element("thead", {}, element("tr", {}, element("th", {scope: "col"}, name), ...times,
          ...(pair.length === 2 ? [element("th", {scope: "col", class: "number"}, "change")] : []))),
      element("tbody", {}, ...rows.map(([first, ...cells]) => element("tr", {}, element("th", {scope: "row"}, first),
          ...[...cells, ""].slice(0, 2 * pair.length - 1).map(cell => element("td", {class: "number"}, cell))))));
}

/** A row with a figure of each run, and how much less or more the second is. */
function compared(name, values, write) {
  const cells = values.map(value => value === null ? "–" : write(value));
  const [before, now] = values;
  if (values.length < 2 || before === null || now === null) {
    return [name, ...cells];
  }
  const change = cells[0] === cells[1] ? "same" : before === 0 ? "new" : now === 0 ? "gone"
      : now >= 2 * before ? `× ${figure(now / before)}`
      : `${now < before ? "−" : "+"}${Math.max(1, Math.round(Math.abs(100 * (now - before) / before)))} %`;
  const isFair = pair.every(run => run.verdict === "valid");
  return [name, ...cells,
    element("span", {class: !isFair || change === "same" ? "" : now < before ? "better" : "worse"}, change)];
}

function verdict(run) {
  return element("span", {class: `verdict ${run.verdict}`}, VERDICTS[run.verdict]);
}

/** When it began; without the date if it is today's. */
function timeOf(run) {
  return run.began === null ? run.folder.split("/")[1] : run.began.replace(d3.timeFormat("%Y-%m-%d ")(new Date()), "");
}

function row(run) {
  const time = timeOf(run);
  const box = element("input", {type: "checkbox", "aria-label": `Compare the run of ${time}`, "data-run": run.folder,
    onchange: event => tick(run, event.target.checked)});
  box.checked = ticked.includes(run.folder);
  return element("tr", {class: pair.includes(run) ? "chosen" : null},
      element("td", {}, box),
      element("td", {}, linked(run, time)),
      element("td", {}, verdict(run), run.story === null ? "" : ` ${shorten(run.story, LONGEST_STORY)}`,
          run.trouble === null ? "" : element("div", {class: "trouble"}, run.trouble)),
      element("td", {}, run.level ?? run.workload),
      element("td", {title: run.file}, nameOf(run)),
      ...MEASURES.map(({name, write}) => element("td", {class: "number"}, run[name] === null ? "" : write(run[name]))),
      element("td", {}, element("a", {href: addressOf(run)}, "files")));
}

/** Of three, the one that was ticked first goes. */
function tick(run, isWanted) {
  ticked = ticked.filter(folder => folder !== run.folder).concat(isWanted ? [run.folder] : []).slice(-2);
  show();
  document.querySelector(`[data-run="${CSS.escape(run.folder)}"]`)?.focus({preventScroll: true}); // it was made anew
  if (ticked.length === 2) {
    byId("pair").scrollIntoView();
  }
}

let tag = "";

async function ask() {
  const state = byId("state");
  try {
    const answer = await fetch("/runs.json", {headers: {"If-None-Match": tag}});
    if (answer.status === 200) {
      store = await answer.json();
      tag = answer.headers.get("ETag");
      show();
    }
    state.className = "";
    state.textContent = "New runs appear automatically.";
  } catch (error) {
    state.className = "ended";
    state.textContent = "The server does not answer. Start it again: maelstrom serve";
  }
  setTimeout(ask, PAUSE);
}

byId("newest").addEventListener("click", () => {
  ticked = [];
  show();
});
ask();
