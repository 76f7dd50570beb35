"use strict";

// The slowest values or operations, with the paths on which they came.

const SLOWEST = 8;

/** @param listener has operationChosen(operation), valueChosen(value) and hopChosen(value, message) for the links */
function showSlowest(run, knowledge, stories, listener) {
  const [words, slowest] = knowledge.isSet ? slowestValues(run, knowledge, stories, listener)
      : slowestOperations(run, listener);
  byId("slow-text").textContent = words;
  byId("slow").replaceChildren(slowest.querySelector("td") === null ? "" : slowest);
  showMoreMissing(knowledge, listener);
}

function linkButton(text, onclick) {
  return element("button", {type: "button", class: "link", onclick}, text);
}

function namesOf(nodes) {
  return nodes.toSorted(byName).join(" ");
}

/** The profile has the routes of only a few values. The other values that some node lacks unfold below them. */
function showMoreMissing({missing, slowest}, listener) {
  const more = missing.filter(({value}) => !slowest.some(route => route.value === value));
  const rows = more.map(({value, nodes}) => [linkButton(value, () => listener.valueChosen(value)), namesOf(nodes)]);
  byId("more-missing").hidden = more.length === 0;
  byId("more-missing").replaceChildren(
      element("summary", {}, `${plural(more.length, "more value")} that some node lacks, of ${figure(missing.length)}`),
      table("Missing values", ["value", "missing at"], rows));
}

/** The hops of one value are unfolded: of the one that a story names, or else of the slowest. */
function slowestValues(run, knowledge, stories, listener) {
  const {slowest, median} = knowledge;
  const routes = median === null || slowest.some(({value}) => value === median.value) ? slowest : [...slowest, median];
  const followed = routes.filter(route => route["missing-at"].length === 0 && route.hops.length > 0);
  const unfolded = followed.find(route => stories.some(story => story.value === route.value)) ?? followed[0];
  const rows = routes.map(route => {
    const {value} = route;
    const name = linkButton(value + (value === median?.value ? " (typical)" : ""), () => listener.valueChosen(value));
    const link = (hop, text) => hop === undefined ? text : linkButton(text, () => listener.hopChosen(value, hop));
    if (route["missing-at"].length > 0) {
      return [name, "–", list([`missing at ${namesOf(route["missing-at"])}`,
        ...whyMissing(run, knowledge, route, link)])];
    }
    return [name, duration(route["took-nanos"]), route.hops.length > 0 ? hopsOf(run, route, route === unfolded, link)
        : `the messages do not show how it came to ${route.target}`];
  });
  const words = rows.length === 0 ? "Each value had reached all nodes as soon as a client had given it to one."
      : "The values that some node lacks at the end, those that took longest from their first node to the last, and a "
          + "typical one. A value waits in a node from its arrival until the node sends it on.";
  return [words, table("Slowest values", ["value", "took", "path to the last node"], rows, [1])];
}

function hopsOf(run, {origin, target, hops}, isOpen, link) {
  const millis = nanos => figure(nanos / 1e6);
  const sum = name => `${millis(d3.sum(hops, hop => hop[name]))} ms`;
  const rows = hops.map(hop => [
    clock(hop["sent-nanos"]), millis(hop["waited-nanos"]), millis(hop["travelled-nanos"]),
    link(run.messagesById.get(hop.message), `${hop.src} → ${hop.dest}`), shorten(hop.type, MAX_TYPE_LENGTH),
    sendingLines(hop["sent-at"]),
  ]);
  return element("details", {open: isOpen ? "" : null},
      element("summary", {}, `${plural(hops.length, "hop")} from ${origin} to ${target}: `
          + `it waited ${sum("waited-nanos")}, and travelled ${sum("travelled-nanos")}`),
      compactTable("Hops", ["sent (s)", "waited (ms)", "travelled (ms)", "hop", "type", "sent at"], rows, [0, 1, 2]));
}

/** What is known about the first node that lacks a value at the end. */
function whyMissing(run, knowledge, {value, target, lost}, link) {
  const had = knowledge.spans(run.rowOf.get(target), value).at(-1);
  if (had !== undefined) {
    return [`${target} had it from ${seconds(had.from)}, and forgot it when it restarted`];
  }
  const messages = lost.map(id => run.messagesById.get(id)).map(message => link(message, describe(message)));
  const state = run.stateOf(target, run.end);
  if (ENDED.has(state)) {
    return [`${target} ${state === "crashed" ? "crashed" : "was killed"} before the value arrived`, ...messages];
  }
  return messages.length > 0 ? messages : [`no message with the value reached ${target}, or was lost on its way there`];
}

function slowestOperations(run, listener) {
  const ended = run.operations.filter(operation => operation.ended !== null)
      .sort((a, b) => (b.ended - b.begun) - (a.ended - a.begun)).slice(0, SLOWEST);
  const rows = ended.map(operation => [
    linkButton(`${clientOf(operation)}: ${describeOperation(operation, 30)}`,
        () => listener.operationChosen(operation)),
    duration(operation.ended - operation.begun),
    OUTCOMES[operation.outcome],
    describePath(pathOfOperation(run, operation)) || "no reply",
  ]);
  const words = "The operations that took longest. A path goes back from the reply to the message that caused it, "
      + "and so on.";
  return [words, table("Slowest operations", ["operation", "took", "outcome", "path"], rows, [1])];
}
