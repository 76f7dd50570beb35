"use strict";

// What happened, in words: for the tip under the mouse, the panel beside the diagram, and screen readers.

function describeOperation(operation, length = 60) {
  const value = operation.value === undefined || operation.outcome !== "ok" ? operation.asked : operation.value;
  return `${operation.f}${value === null || value === undefined ? "" : ` ${shorten(JSON.stringify(value), length)}`}`;
}

const OUTCOMES = {ok: "ok", fail: "failed", info: "outcome unknown", open: "never ended"};

/** A message, operation, change, log line, added step or fault in one line. */
function describe(of) {
  if (of.sent !== undefined) {
    const end = of.fate === RECEIVED ? `took ${duration(of.ended - of.sent)}`
        : of.fate === LOST ? `lost at ${seconds(of.ended)} (${of.why})` : "still in flight at the end";
    const again = of.again ? ", duplicated by the network" : "";
    return `${of.src} → ${of.dest}: ${of.type}, sent at ${seconds(of.sent)}, ${end}${again}`;
  }
  if (of.f !== undefined) {
    const took = of.ended === null ? "" : ` after ${duration(of.ended - of.begun)}`;
    const begun = `begun at ${seconds(of.begun)}`;
    return `${of.node}'s client: ${describeOperation(of)}, ${begun}, ${OUTCOMES[of.outcome]}${took}`;
  }
  if (of.text !== undefined) {
    return `${of.node} logged: ${of.text}`;
  }
  if (of.step !== undefined) {
    return of.node === "" ? of.step : `${of.node}: ${of.step}`;
  }
  if (of.state !== undefined) {
    return `${of.node} ${of.state}${of.why ? `: ${of.why}` : ""} at ${seconds(of.time)}`;
  }
  return `${of.words}, ${seconds(of.begun)} to ${of.ended === null ? "the end" : seconds(of.ended)}`;
}

/** An event in one line: what began or ended there. */
function describeEvent(event) {
  const of = event.of;
  switch (event.kind) {
    case "send": return `${of.src} sends ${of.type} to ${of.dest}`;
    case "receive":
      return `${of.dest} receives ${of.type} from ${of.src}, ${duration(of.ended - of.sent)} after it was sent`;
    case "lose": return `${of.type} from ${of.src} to ${of.dest} is lost (${of.why})`;
    case "invoke": {
      const asked = of.asked === null ? "" : ` ${shorten(JSON.stringify(of.asked), 60)}`;
      return `${of.node}'s client begins ${of.f}${asked}`;
    }
    case "complete": {
      const took = `${duration(of.ended - of.begun)} after it began`;
      return `${of.node}'s client: ${describeOperation(of)} ${OUTCOMES[of.outcome]}, ${took}`;
    }
    case "fault": return `${of.words} begins`;
    case "mend": return `${of.words} ends`;
    default: return describe(of);
  }
}

/** The journal's own text of what was sent, asked or answered. */
function jsonOf(of, run) {
  return run.raw(of.lastLine ?? of.line);
}
