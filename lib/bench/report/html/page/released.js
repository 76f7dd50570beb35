"use strict";

// The adapter for traces that releases up to 11 have stored. Their steps have no flow, so this reads it from their
// words, which no longer change, and from the journal.

const FAULTY_OUTCOME = /^(dropped|lost|late|overtaken|a duplicate|stale|overwrites|never answered|a deadlock)/;
const LATE_OUTCOME = /^(late|overtaken|a duplicate)/;
const UNCAUGHT = /^(throws|does not catch) /;

/** What Flow.java has. */
function flowOfReleased(step, steps, run) {
  const message = run.messagesById.get(step.messages[0]);
  const {actors, to} = partiesOf(step, run);
  const from = actors.length > 0 ? actors : nodesHitBy(step, run);
  const remarks = step.outcome.split("; ").filter(text => text !== "")
      .map(text => ({text, "is-fault": FAULTY_OUTCOME.test(text)}));
  const count = countOfNodes(step.actors.split(" → ").at(-1));
  if (count > Math.max(from.length, to.length)) {
    remarks.push({text: `likewise for ${count - 1} more nodes`, "is-fault": false});
  }
  const fate = fateOfReleased(step, message);
  const isAfterSend = ({nanos, position}) => nanos > message.sent || nanos === message.sent && position >= message.line;
  return {
    from, to, fate, remarks,
    "sent-before": fate === "LATE" ? steps.findIndex(isAfterSend) + 1 : 0,
    "is-fault": step.kind === "FAULT" || step.kind === "LOG" && UNCAUGHT.test(step.text),
  };
}

function fateOfReleased({kind, outcome}, message) {
  if (message === undefined || kind === "SERIES") {
    return "DELIVERED";
  } else if (LATE_OUTCOME.test(outcome)) {
    return "LATE";
  }
  return {[LOST]: "LOST", [UNDERWAY]: "IN_FLIGHT"}[message.fate] ?? "DELIVERED";
}

/** A step of the nemesis names nobody. */
function partiesOf(step, run) {
  const [actors, to] = step.actors.match(/^(.*?)(?: → (.*))?$/s).slice(1)
      .map(names => names ? lanesOf(names, step, run) : []);
  return {actors, to};
}

function nodesHitBy({nanos, text}, run) {
  return run.faults.find(fault => fault.begun === nanos && text.startsWith(fault.words))?.nodes ?? [];
}

/** 4 for `4 nodes`, and 0 for names. */
function countOfNodes(actors) {
  return Number(actors.match(/^(\d+) nodes$/)?.[1] ?? 0);
}

/** Reads `A`, `n0,n1` or `4 nodes`. If it cannot be told which four these are, it returns the first one. */
function lanesOf(actors, step, run) {
  const count = countOfNodes(actors);
  if (count === 0) {
    return run.rowOf.has(actors) ? [actors] : actors.split(",");
  }
  const first = run.messagesById.get(step.messages[0]);
  const alike = run.messages.filter(({id, src, sent, type, fate}) => step.kind === "SERIES" ? step.messages.includes(id)
      : src === first?.src && sent === first.sent && type === first.type && fate === first.fate);
  const candidates = [alike.map(({dest}) => dest), run.changes.map(({node}) => node)];
  return candidates.map(names => [...new Set(names)]).find(names => names.length === count)
      ?? [first?.dest ?? (step.node || actors)];
}
