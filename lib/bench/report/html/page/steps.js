"use strict";

// The steps of a stored trace, with what the journal knows of them: who took part, and what became of the message.

/** The parts of an outcome that name a fault, in the words of StepText. Stored traces have only these words. */
const FAULTY_OUTCOME = /^(dropped|lost|late|overtaken|a duplicate|stale|overwrites|never answered|a deadlock)/;
const LATE_OUTCOME = /^(late|overtaken|a duplicate)/;
const UNCAUGHT = /^(throws|does not catch) /;

/** Each step gets the names of its lanes: `from` has its sender or the nodes where it happened, `to` its receivers. */
function readSteps(trace, run) {
  const named = new Set(trace.steps.flatMap(step => Object.values(partiesOf(step, run)).flat()));
  return trace.steps.map((step, index) => {
    const message = run.messagesById.get(step.messages[0]);
    const {actors, to} = partiesOf(step, run);
    const from = actors.length > 0 ? actors : nodesHitBy(step, run).filter(node => named.has(node));
    const remarks = step.outcome.split("; ").filter(text => text !== "")
        .map(text => ({text, isFault: FAULTY_OUTCOME.test(text)}));
    const count = countOfNodes(step.actors.split(" → ").at(-1));
    if (count > Math.max(from.length, to.length)) {
      remarks.push({text: `likewise for ${count - 1} more nodes`, isFault: false});
    }
    return {
      ...step, index, message, from, to, remarks,
      isProof: step.role === "PROOF" || step.role === "FAILURE",
      isFault: step.kind === "FAULT" || step.kind === "LOG" && UNCAUGHT.test(step.text),
      isLost: step.kind !== "SERIES" && message?.fate === LOST,
      isLate: message !== undefined && LATE_OUTCOME.test(step.outcome),
    };
  });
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
